'use strict';

// Opens each page of a secured server that has the znode /app:
// node secured.js PORT TOKEN USER:PASSWORD DIRECTORY_FOR_PICTURES
// TOKEN is empty if there is none. USER is empty if no sign-in is required. Exits with 0 if every step succeeds.

const assert = require('node:assert/strict');
const path = require('node:path');
const { chromium } = require('playwright-core');

const [port, token, credentials, pictures] = process.argv.slice(2);

// The timeout of each step. It is long, because build machines are busy.
const PATIENCE_MILLIS = 60_000;

async function look(page, name) {
  await page.screenshot({ path: path.join(pictures, `${name}.png`) });
  assert.doesNotMatch(await page.locator('body').innerText(), /KeeperErrorCode|port '-1'|no reply for/);
}

async function signIn(page) {
  await page.getByRole('alert').getByText(/Sign in/).first().waitFor();
  await look(page, 'znodes-before-sign-in');
  const [user, password] = credentials.split(':');
  const panel = page.locator('.sign');
  await panel.locator('summary').press('Enter');
  await panel.getByLabel('user').fill(user);
  await panel.getByLabel('password').fill(password);
  await page.keyboard.press('Enter');
  await page.getByText(`Signed in as ${user}`).waitFor();
}

async function visit(page) {
  const open = (name) => page.locator(`nav a[href="#/${name}"]`).click();
  await page.goto(`http://127.0.0.1:${port}/console/${token ? `?token=${token}` : ''}`);
  await page.getByText('up to date').nth(1).waitFor();
  await look(page, 'ensemble');

  await open('Znodes');
  if (credentials) {
    await signIn(page);
  }
  await page.locator('.tree').getByText('app', { exact: true }).click();
  await page.locator('h2.path').getByText('app').waitFor();
  await page.getByText('Permissions (ACL)').waitFor();
  await look(page, 'znodes');
  assert.equal(await page.getByRole('alert').count(), 0);

  await open('Sessions');
  await page.getByText(/sessions in the ensemble/).waitFor();
  await look(page, 'sessions');

  await open('Latencies');
  await page.getByText('get_data', { exact: true }).waitFor();
  await look(page, 'latencies');

  await open('Backups');
  await page.getByText('quorate backup DIR --config').waitFor();
  await page.getByRole('button', { name: 'Download a snapshot' }).click();
  // With hardened, the root belongs to the super user.
  await page.getByText(credentials.startsWith('anybody') ? /Sign in as/ : 'Downloaded:').waitFor();
  await look(page, 'backups');
}

async function main() {
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
  try {
    const page = await browser.newPage({ viewport: { width: 1200, height: 760 }, locale: 'en-GB' });
    page.setDefaultTimeout(PATIENCE_MILLIS);
    const complaints = [];
    page.on('pageerror', (error) => complaints.push(String(error)));
    try {
      await visit(page);
    } catch (error) {
      await page.screenshot({ path: path.join(pictures, 'failure.png') });
      throw error;
    }
    assert.deepEqual(complaints, []);
  } finally {
    await browser.close();
  }
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
