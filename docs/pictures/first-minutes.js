#!/usr/bin/env node
// Plays a new user's first minutes in a terminal and a browser, in a checkout or an unpacked archive:
//
//     docs/pictures/first-minutes.js [HOME_OF_QUORATE [OPTIONS OF up]]
//
// Exits with 0 if each step shows the expected output. You can watch it in a terminal. Needs tmux, Node.js with npm and
// /usr/bin/chromium. To record it for the README, see record.py.
'use strict';

const assert = require('node:assert/strict');
const { execFileSync, spawn } = require('node:child_process');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { browse } = require('./browse.js');

// In half seconds. The first start in a checkout runs the build.
const BUILD = 1200;

const sources = path.resolve(__dirname, '../..');
const [home = sources, ...options] = process.argv.slice(2);
const work = fs.mkdtempSync(path.join(os.tmpdir(), 'first-minutes-'));
const environment = { ...process.env };
delete environment.TMUX;

const tmux = (...words) => execFileSync('tmux', ['-S', `${work}/tmux`, '-f', '/dev/null', ...words],
  { encoding: 'utf8', env: environment, cwd: home });
const read = (pane) => tmux('capture-pane', '-p', '-J', '-S', '-', '-t', `:.${pane}`);
const pause = (millis) => new Promise((resolve) => { setTimeout(resolve, millis); });

// Types a line and Enter, slowly enough for a viewer to follow.
async function type(pane, line) {
  tmux('send-keys', '-l', '-t', `:.${pane}`, line);
  await pause(1000);
  tmux('send-keys', '-t', `:.${pane}`, 'Enter');
}

// Waits until a pane matches the pattern, and returns the first group.
async function see(pane, pattern, patience = 120) {
  for (let polls = 0; polls < patience; polls++) {
    const found = read(pane).match(pattern);
    if (found) {
      return found[1];
    }
    await pause(500);
  }
  throw new Error(`${pattern} was not shown, but:\n${read(pane)}`);
}

async function create(page, znode, text) {
  await page.getByRole('link', { name: 'Znodes' }).click();
  await page.getByRole('treeitem', { name: '/', exact: true }).click();
  await page.getByRole('button', { name: 'New child' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox', { name: 'path' }).fill(znode);
  await dialog.getByRole('textbox', { name: 'data' }).fill(text);
  await dialog.getByRole('button', { name: 'Create' }).click();
  await page.getByRole('heading', { name: znode }).waitFor();
}

async function write(page, text) {
  await page.getByRole('textbox', { name: 'data' }).fill(text);
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByText('Saved.').waitFor();
}

async function exportZnode(page, text) {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export', exact: true }).click(),
  ]);
  assert.ok(fs.readFileSync(await download.path(), 'utf8').includes(text));
}

async function firstMinutes() {
  const [up, shell] = [0, 1];
  await type(up, ['./quorate up', ...options].join(' '));
  const page = await browse(await see(up, /Console: (http\S+)/, BUILD));
  try {
    await create(page, '/greeting', 'hello');
    const kill = await see(up, /Type '(kill \d)' and Enter/);
    // A client of a follower keeps its connection when the leader dies.
    const servers = (await see(up, /^ +\S+ shell --server (\S+)/m)).split(',');
    await type(shell, `./quorate shell --server ${servers[Number(kill.at(-1)) % servers.length]}`);
    await see(shell, /\/> *$/m);
    await type(shell, 'get -w /greeting');
    await see(shell, /^hello$/m);
    await write(page, 'good morning');
    await see(shell, /the data of \/greeting changed/);

    await type(up, kill);
    const start = await see(up, /Type '(start \d)' and Enter/);
    await see(up, new RegExp(`${kill.replace('kill', 'server')}: killing[^]*(=> Server \\d leads now)`));
    await type(shell, 'get /greeting');
    await see(shell, /^good morning$/m);
    await type(up, start);
    await see(up, /Type '(kill \d)' and Enter/);

    await exportZnode(page, '/greeting');
    assert.doesNotMatch(read(shell), /Connection lost/);
  } finally {
    await page.context().browser().close();
  }
}

async function main() {
  const bash = "PS1='$ ' exec bash --norc";
  const columns = process.stdout.columns ?? 100;
  const rows = process.stdout.rows ?? 40;
  tmux('new-session', '-d', '-x', `${columns}`, '-y', `${rows}`, bash);
  tmux('set', '-g', 'status', 'off');
  tmux('split-window', '-d', '-l', '30%', bash);
  if (process.stdout.isTTY) {
    spawn('tmux', ['-S', `${work}/tmux`, 'attach'], { env: environment, stdio: 'inherit' });
  }
  // However this program exits, close the terminal, which stops the servers.
  process.once('exit', () => {
    tmux('kill-server');
    fs.rmSync(work, { recursive: true });
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.once(signal, () => process.exit(1));
  }
  await firstMinutes();
  await pause(2000);
  process.exit(0);
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
