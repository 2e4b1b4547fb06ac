// Takes the journey, and leaves the page open until the standard input ends, as a person would.
const { chromium } = require("@playwright/test");
const journey = require("./journey");

(async () => {
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  await journey(page, process.argv[2]);
  console.log("ordered");
  process.stdin.on("end", () => browser.close()).resume();
})();
