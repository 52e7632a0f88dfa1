'use strict';

// Ends the wait of server 1 in its own console: node rejoin.js PORT TOKEN
// Prints the question that the console asks. Exits with 0 if every step succeeds.

const assert = require('node:assert/strict');
const { chromium } = require('playwright-core');

const [port, token] = process.argv.slice(2);

// The timeout of each step. It is long, because build machines are busy.
const PATIENCE_MILLIS = 60_000;

async function rejoin(page) {
  await page.goto(`http://127.0.0.1:${port}/console/?token=${token}`);
  await page.getByText(/run quorate rejoin 1\./).first().waitFor();
  page.once('dialog', (dialog) => {
    console.log(dialog.message());
    return dialog.accept();
  });
  const button = page.getByRole('button', { name: 'Rejoin: server 1' });
  await button.click();
  await button.waitFor({ state: 'detached' });
  await page.locator('tr.following').first().waitFor();
}

async function main() {
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
  try {
    const page = await browser.newPage({ locale: 'en-GB' });
    page.setDefaultTimeout(PATIENCE_MILLIS);
    const complaints = [];
    page.on('pageerror', (error) => complaints.push(String(error)));
    await rejoin(page);
    assert.deepEqual(complaints, []);
  } finally {
    await browser.close();
  }
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
