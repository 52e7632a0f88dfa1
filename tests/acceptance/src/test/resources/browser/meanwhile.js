'use strict';

// What the page Znodes does if a request takes long, or if another client is faster.

const assert = require('node:assert/strict');
const fs = require('node:fs/promises');

const ALICE = { authorization: 'digest alice%3Awonder' };

/// The visitor is signed in as alice, and the ACL and the history of a znode are open.
///
/// @param tools the locators and requests of the visit to the page
async function visitMeanwhile(page, { see, button, dialog, data, open, send, somebodyElse, shows }, picture) {
  const stored = (path) => send('GET', 'znode', { path }, undefined, ALICE);
  // Runs `meanwhile` between the page's next request of this kind and its arrival.
  const before = (method, route, meanwhile) => {
    let isFirst = true;
    return page.route(`**/api/${route}?*`, async (request) => {
      if (isFirst && request.request().method() === method) {
        isFirst = false;
        await meanwhile();
      }
      await request.fallback();
    });
  };
  const recreate = async (path, text) => {
    await somebodyElse('DELETE', path);
    await somebodyElse('POST', path, text);
  };

  // A znode that was created again has the same version, but is not changed.
  await somebodyElse('POST', '/race', 'first');
  await open('/race');
  await shows('first');
  await data.fill('mine');
  await before('PUT', 'znode', () => recreate('/race', 'second'));
  await button('Save').click();
  await see('Not done: /race was deleted and created again meanwhile.');
  await button('Discard my text').click();
  await shows('second');
  await page.getByRole('checkbox', { name: 'write' }).uncheck();
  await before('PUT', 'acl', () => recreate('/race', 'third'));
  await button('Save the ACL').click();
  await button('Keep my entries').waitFor();
  await button('Discard').last().click();
  await shows('third');
  await button('Delete …').click();
  await dialog.waitFor();
  await recreate('/race', 'fourth');
  await dialog.getByRole('button', { name: 'Delete' }).click();
  await dialog.getByText('was deleted and created again').waitFor();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  const survivor = await stored('/race');
  assert.deepEqual([survivor.text, survivor.acl], ['fourth', ['world:anyone:cdrwa']]);

  // A double click saves once.
  await shows('fourth');
  await data.fill('twice');
  const saves = [];
  page.on('request', (request) => request.method() === 'PUT' && saves.push(request.url()));
  await button('Save').evaluate((save) => [save.click(), save.click()]);
  await see('Saved.');
  assert.equal(saves.length, 1);

  // A deletion asks again if there are more znodes, and cannot be cancelled while it runs.
  await somebodyElse('POST', '/race/old', '');
  await button('Delete …').click();
  await dialog.getByRole('button', { name: 'Delete 2 znodes' }).waitFor();
  await somebodyElse('POST', '/race/new', '');
  await dialog.getByRole('button', { name: 'Delete 2 znodes' }).click();
  await dialog.getByText('/race/new was created after the znodes were counted').waitFor();
  await picture('znodes-added');
  const release = Promise.withResolvers();
  await before('DELETE', 'subtree', () => release.promise);
  await dialog.getByRole('button', { name: 'Delete 3 znodes' }).click();
  await dialog.getByText('This cannot be cancelled.').waitFor();
  assert.equal(await dialog.getByRole('button', { name: 'Cancel' }).isDisabled(), true);
  for (let i = 0; i < 3; i++) {
    await page.keyboard.press('Escape');
  }
  await dialog.waitFor();
  await picture('znodes-busy');
  release.resolve();
  await see('Znodes deleted: 3.');
  await page.unrouteAll();

  // A deleted znode returns with its ACL.
  await open('/app/private');
  await page.locator('.past summary').first().click();
  await button('Restore these data').first().click();
  await shows('hidden');
  assert.match((await stored('/app/private')).acl.join(), /^digest:alice:[^,]*$/);

  // The parents of an exported selection return with their ACLs, too.
  await send('POST', 'znode', { path: '/app/private/chosen' }, '', ALICE);
  await open('/app/private/chosen');
  await button('Select several').click();
  await page.getByRole('treeitem', { name: 'chosen', exact: true }).click();
  const [file] = await Promise.all([page.waitForEvent('download'), button('Export (1)').click()]);
  await button('Cancel').click();
  const selection = await fs.readFile(await file.path());
  await send('POST', 'import', { path: '/selection' }, selection, ALICE);
  assert.deepEqual((await stored('/selection')).acl, (await stored('/app/private')).acl);
  await send('DELETE', 'znode', { path: '/selection/chosen' }, undefined, ALICE);
  assert.equal((await send('POST', 'import', { path: '/selection' }, selection, ALICE)).count, 1);

  // Errors about an input name their cause, in Chinese too.
  await open('/app/config');
  await page.getByRole('button', { name: '中文' }).click();
  await button('复制…').click();
  for (const [path, error] of [['/no/copy', '父节点 /no 不存在。请先创建它。'], ['/a//b', '路径“/a//b”无效：位置 3 的名称为空']]) {
    await dialog.getByRole('textbox').fill(path);
    await page.keyboard.press('Enter');
    await dialog.getByText(error).waitFor();
  }
  await page.keyboard.press('Escape');
  const buffer = Buffer.from('path: /a\nznodes:\n- {path: /a, acl: ["digest:bob:builder:r"]}');
  await page.locator('input[accept*=".json"]').setInputFiles({ name: 'a.yaml', mimeType: 'text/plain', buffer });
  await page.getByText('无法导入文件：第 3 行：bob 的 digest 条目填的是密码').waitFor();
  await picture('znodes-error-zh');

  // A long import shows its progress, in both languages. It is held back here, so the server has none to tell.
  const small = { name: 'a.yaml', mimeType: 'text/plain', buffer: Buffer.from('path: /long\nznodes:\n- {path: /long}') };
  for (const [action, sentence, done, language] of [
    ['导入', '已完成 300 个 znode，共 900 个。', '已导入 1 个 znode。', 'English'],
    ['Import', '300 of 900 znodes are done.', 'Znodes imported: 1.', ''],
  ]) {
    const held = Promise.withResolvers();
    await before('POST', 'import', () => held.promise);
    await page.route('**/api/progress?*', (route) => route.fulfill({ json: { count: 300, total: 900 } }));
    await page.locator('input[accept*=".json"]').setInputFiles(small);
    await dialog.getByRole('checkbox').check();
    const requests = ['import', 'progress'].map((name) => page.waitForRequest(`**/api/${name}?*`));
    await dialog.getByRole('button', { name: action }).click();
    const [sent, asked] = (await Promise.all(requests)).map((request) => new URL(request.url()).searchParams);
    assert.equal(asked.get('id'), sent.get('progress'));
    assert.equal(await dialog.getByRole('progressbar', { name: sentence }).getAttribute('value'), '300');
    await picture(`znodes-progress${language ? '-zh' : ''}`);
    held.resolve();
    await see(done);
    await page.unrouteAll();
    if (language) {
      await page.getByRole('button', { name: language }).click();
    }
  }
}

module.exports = { visitMeanwhile };
