const { test } = require("@playwright/test");
const journey = require("./journey");

test.use({ launchOptions: { executablePath: process.env.CHROMIUM } });

test("a buyer orders", ({ page }) => journey(page, process.env.APP_URL));
