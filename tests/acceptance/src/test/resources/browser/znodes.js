'use strict';

// Browses and edits znodes in the console, while another visitor changes the same znodes.

const assert = require('node:assert/strict');
const fs = require('node:fs/promises');
const zlib = require('node:zlib');
const { visitMeanwhile } = require('./meanwhile.js');

async function visitZnodes(page, url, picture) {
  const see = (text) => page.getByText(text, { exact: true }).first().waitFor();
  const item = (name) => page.getByRole('treeitem', { name, exact: true });
  const button = (name) => page.getByRole('button', { name, exact: true });
  const dialog = page.getByRole('dialog');
  const data = page.locator('article').getByRole('textbox', { name: 'data' });
  const heading = (path) => page.locator('h2.path', { hasText: new RegExp(`^${path}$`) }).waitFor();
  const open = async (path) => {
    await page.goto(`${url}/console/#/Znodes?${new URLSearchParams({ path })}`);
    await heading(path);
  };
  // Another visitor, who changes the same znodes.
  const send = async (method, route, parameters, data, headers = {}) => {
    const answer = await page.request.fetch(`${url}/console/api/${route}?${new URLSearchParams(parameters)}`,
      { method, data, headers: { 'x-quorate-console': '1', ...headers } });
    return { status: answer.status(), ...await answer.json() };
  };
  const somebodyElse = async (method, path, data) => {
    assert.equal((await send(method, 'znode', { path }, data)).status, 200);
  };
  const shows = async (text) => {
    await page.waitForFunction((wanted) => document.querySelector('article textarea')?.value === wanted, text);
  };

  // Navigate the tree with the keyboard.
  await page.getByRole('link', { name: 'Znodes' }).click();
  await item('/').press('ArrowDown');
  await page.keyboard.press('ArrowRight');
  await item('config').waitFor();
  await page.keyboard.press('c');
  await page.keyboard.press('Enter');
  await heading('/app/config');
  await shows('{\n  "port": 80\n}');
  assert.equal(await page.evaluate(() => document.activeElement.dataset.path), '/app/config');
  await picture('znodes');

  // JSON keeps its formatting, and saving invalid JSON needs confirmation.
  await data.fill('{"port": 443');
  await data.press('Control+s');
  await dialog.getByText('This is not valid JSON').waitFor();
  await page.keyboard.press('Escape');
  await data.fill('{\n  "port": 443\n}');
  await button('Save').click();
  await see('Saved.');
  await page.getByRole('tab', { name: 'text' }).click();
  await shows('{"port":443}');

  // Changes by others appear automatically, but do not replace unsaved text.
  await somebodyElse('PUT', '/app/config', '{"port":1}');
  await shows('{"port":1}');
  await data.fill('{"port":2}');
  await somebodyElse('PUT', '/app/config', '{"port":3}');
  await button('Compare').click();
  await page.locator('.differences .less', { hasText: '"port": 3' }).waitFor();
  await picture('znodes-conflict');
  await open('/app');
  await page.getByRole('link', { name: '/app/config', exact: true }).click();
  await shows('{"port":2}');
  await button('Overwrite with my text').click();
  await see('Saved.');

  // One click restores an earlier value.
  await page.getByText('Recent changes').click();
  await page.locator('.past summary').nth(2).click();
  await button('Restore these data').first().click();
  await shows('{"port":1}');

  // A path that does not exist cannot be deleted.
  await page.getByRole('combobox', { name: 'path' }).fill('/app/typo');
  await button('Go').click();
  await heading('/app/typo');
  await see('/app/typo does not exist.');
  assert.equal(await button('Delete …').count(), 0);

  // Nothing that fails on an ephemeral znode is offered.
  for (const path of ['/app/here', '/app/here/a/b']) {
    await open(path);
    await see('An ephemeral znode cannot have children.');
    assert.doesNotMatch(await page.locator('article').innerText(), /New child|Import|Export|Copy|Move|Create it/);
  }

  // Create a znode with its parents, move it, and confirm a recursive delete.
  await open('/app');
  await button('New child').click();
  await dialog.getByRole('textbox', { name: 'path' }).fill('/app/new/a b/"c"');
  await dialog.getByRole('textbox', { name: 'data' }).fill('<b>text</b>');
  await dialog.getByRole('button', { name: 'Create' }).click();
  await heading('/app/new/a b/"c"');
  await shows('<b>text</b>');
  await open('/app/new');
  await button('Move …').click();
  await dialog.getByRole('textbox', { name: 'new path' }).fill('/app/moved');
  await dialog.getByRole('button', { name: 'Move' }).click();
  await heading('/app/moved');
  await somebodyElse('POST', '/app/moved/closed', '');
  await send('PUT', 'acl', { path: '/app/moved/closed', sure: true }, 'ip:10.0.0.1:cdrwa');
  const [file] = await Promise.all([page.waitForEvent('download'), button('Export').click()]);
  await page.getByText('Znodes left out: 1, such as /app/moved/closed').waitFor();
  assert.deepEqual(JSON.parse(await fs.readFile(await file.path(), 'utf8')).znodes.map((znode) => znode.path),
    ['/app/moved', '/app/moved/a b', '/app/moved/a b/"c"']);
  await button('Delete …').click();
  await dialog.getByText('Delete /app/moved?').waitFor();
  await dialog.getByText('Znodes below: 3. They are deleted, too.').waitFor();
  await picture('znodes-delete');
  await dialog.getByRole('button', { name: 'Delete 4 znodes' }).click();
  await heading('/app');
  await item('moved').waitFor({ state: 'detached' });
  await page.locator('input[accept*=".json"]').setInputFiles(await file.path());
  await dialog.getByRole('textbox', { name: 'import them to' }).fill('/app/imported');
  await dialog.getByRole('button', { name: 'Import' }).click();
  await heading('/app/imported');

  // Deleting the root is rejected.
  assert.equal((await send('DELETE', 'subtree', {})).status, 400);
  assert.equal((await send('DELETE', 'subtree', { path: '/' })).status, 400);

  // Compressed text is edited as text.
  await page.locator('article .tools input[type=file]').last()
    .setInputFiles({ name: 'state', mimeType: 'application/gzip', buffer: zlib.gzipSync('packed') });
  await dialog.getByRole('button', { name: 'Replace' }).click();
  await shows('packed');
  await data.fill('packed again');
  await button('Save').click();
  await see('Saved.');
  const [packed] = await Promise.all([page.waitForEvent('download'), button('Download').click()]);
  assert.equal(zlib.gunzipSync(await fs.readFile(await packed.path())).toString(), 'packed again');

  // An ACL that locks the visitor out needs confirmation.
  await page.getByText('Permissions (ACL)').click();
  await page.getByRole('checkbox', { name: 'admin' }).uncheck();
  await button('Save the ACL').click();
  await dialog.getByText('Lock yourself out?').waitFor();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await button('Discard').last().click();

  // Bidirectional control characters in a path, an id or data cannot reverse the page's text, and editing keeps them.
  const odd = '/app/a\u202eb';
  const acl = ['world:anyone:cdrwa', `digest:x\u202e\ny:${'A'.repeat(27)}=:r`];
  await somebodyElse('POST', odd, 'c\u202ed <U+202E>');
  await send('PUT', 'acl', { path: odd }, Buffer.from(JSON.stringify(acl)));
  await page.goto(`${url}/console/#/Znodes?${new URLSearchParams({ path: odd })}`);
  await heading('/app/a<U\\+202E>b');
  await shows('c<U+202E>d <U+003C>U+202E>');
  assert.doesNotMatch(await page.evaluate(() => document.body.textContent
    + [...document.querySelectorAll('input, textarea')].map((field) => field.value + field.placeholder)), /\u202e/);
  await data.fill(`${await data.inputValue()}!`);
  await button('Save').click();
  await see('Saved.');
  await page.locator('details:has(.acl-rows)').evaluate((details) => { details.open = true; });
  await page.getByRole('checkbox', { name: 'write' }).last().check();
  await Promise.all([page.waitForResponse(/api\/acl/), button('Save the ACL').click()]);
  const saved = await send('GET', 'znode', { path: odd });
  assert.deepEqual([saved.text, saved.acl], ['c\u202ed <U+202E>!', [acl[0], `${acl[1]}w`]]);
  await somebodyElse('DELETE', odd);

  // Percent-encoded names are shown and found decoded, and changed by their stored names.
  const provider = 'dubbo://10.0.0.7:20880/Greeter?side=provider';
  const stored = `/providers/${encodeURIComponent(provider)}`;
  for (const path of ['/providers', stored, '/providers/100%', '/providers/%FF', '/providers/%3Cb%3E%00%09%0A%E2%80%AE']) {
    await somebodyElse('POST', path, '');
  }
  await page.goto(`${url}/console/#/Znodes?${new URLSearchParams({ path: stored })}`);
  for (const name of [provider, '100%', '%FF', '<b><U+0000><U+0009><U+000A><U+202E>']) {
    await item(name).getByText(name, { exact: true }).waitFor();
  }
  await page.locator('.stored').getByText(stored).waitFor();
  await picture('znodes-decoded');
  await page.getByRole('searchbox').fill('7:20880/greeter');
  await item('100%').waitFor({ state: 'detached' });
  await item(provider).waitFor();
  await data.fill('10.0.0.7');
  await button('Save').click();
  await see('Saved.');
  assert.equal((await send('GET', 'znode', { path: stored })).text, '10.0.0.7');

  // Another visitor deletes the open znode.
  await open('/app/imported/a b/"c"');
  await shows('<b>text</b>');
  await somebodyElse('DELETE', '/app/imported/a b/"c"');
  await see('/app/imported/a b/"c" has been deleted.');

  // A znode with a restrictive ACL, and its history, need a sign-in.
  await open('/app/secret');
  await page.getByRole('alert').waitFor();
  await page.getByText('Sign in', { exact: true }).first().click();
  await page.getByRole('textbox', { name: 'user' }).fill('alice');
  await page.getByLabel('password').fill('wonder');
  await button('Sign in').click();
  await heading('/app/secret');
  await shows('for alice');
  assert.equal((await send('GET', 'history', { path: '/app/secret' })).status, 403);

  // The history of a deleted znode hides all values if only alice could read it at last.
  const path = '/app/private';
  const alice = { authorization: 'digest alice%3Awonder' };
  const { id } = await send('POST', 'digest', {}, 'alice:wonder');
  await somebodyElse('POST', path, 'for everybody');
  await send('PUT', 'acl', { path }, `digest:${id}:cdrwa`, alice);
  await send('PUT', 'znode', { path }, 'hidden', alice);
  await somebodyElse('DELETE', path);
  const values = async (headers) => (await send('GET', 'history', { path }, undefined, headers)).changes.map((change) => change.text);
  assert.deepEqual(await values({}), []);
  assert.deepEqual(await values(alice), [undefined, 'hidden', 'for everybody', 'for everybody']);

  await visitMeanwhile(page, { see, button, dialog, data, open, send, somebodyElse, shows }, picture);
}

module.exports = { visitZnodes };
