// Opens a page in Chromium, with the packages of the browser tests.
'use strict';

const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const path = require('node:path');

const sources = path.resolve(__dirname, '../..');

async function browse(url) {
  const packages = path.join(sources, 'target/browser');
  if (!fs.existsSync(path.join(packages, 'node_modules'))) {
    fs.cpSync(path.join(sources, 'tests/acceptance/src/test/resources/browser'), packages, { recursive: true });
    execFileSync('npm', ['ci', '--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: packages });
  }
  const { chromium } = require(path.join(packages, 'node_modules/playwright-core'));
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
  const page = await browser.newPage({ locale: 'en-GB' });
  page.setDefaultTimeout(60_000);
  await page.goto(url);
  return page;
}

module.exports = { browse };
