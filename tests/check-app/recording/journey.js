// Logs in and orders, with an upload, beside an open event stream and a WebSocket.
const { expect } = require("@playwright/test");

module.exports = async function journey(page, url) {
  await page.goto(url);
  await page.locator("[name=name]").fill("buyer1");
  await page.locator("[name=password]").fill("correct horse");
  await page.getByRole("button").click();
  await page.getByText("stream open").waitFor();
  await page.getByText("socket open").waitFor();
  const buffer = Buffer.from(Array.from({ length: 256 * 400 }, (_, index) => index % 256));
  await page.locator("[name=design]").setInputFiles({ name: "a.png", mimeType: "image/png", buffer });
  await page.getByRole("button", { name: "Order" }).click();
  await expect(page.getByText("4 in stock")).toBeVisible({ timeout: 60_000 });
};
