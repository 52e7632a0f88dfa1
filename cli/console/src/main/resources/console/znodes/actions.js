// Creates, copies, moves, deletes, exports and imports znodes.

import { html } from '../lib/lit-html.js';
import { get, getLarge, request } from '../api.js';
import { fromField, toLine } from '../escapes.js';
import { t } from '../words.js';
import { branches, fold, list } from './branches.js';
import { download } from './content.js';
import { ask, requestWithProgress } from './dialog.js';
import { act, omissions, tell } from './failures.js';
import { aclDrafts, child, draw, drafts, load, nameOf, open, parent, say, select } from './state.js';
import { marks } from './tree.js';

const AT_ONCE = 1000;
const SECOND = 1000;

async function relist(...paths) {
  for (const path of paths) {
    if (branches.has(path)) {
      await list(path).catch((e) => (e.failure === 'NO_NODE' ? fold(path) : Promise.reject(e)));
    }
  }
}

const modes = ({ ttls }) => [
  ['persistent', t('persistent')],
  ['sequential', t('sequential: the server appends a number')],
  ['container', t('container: deleted after its last child')],
  ...(ttls ? [['ttl', t('with a TTL: deleted if it does not change')], ['sequential-ttl', t('sequential with a TTL')]] : []),
];

export async function create(znode, given = '') {
  let mode = 'persistent';
  const made = await ask({
    title: t('New znode'),
    content: () => html`
      <label>${t('path')}<input name="path" required autofocus spellcheck="false" autocomplete="off"
        .defaultValue=${toLine(given || child(znode.path, ''))}></label>
      <p class="hint">${t('Missing parents are created.')}</p>
      <label>${t('data')}<textarea name="data" rows="5" spellcheck="false"></textarea></label>
      <label>${t('kind')}<select name="mode" @change=${(event) => { mode = event.target.value; draw(); }}>
        ${modes(znode).map(([value, text]) => html`<option value=${value}>${text}</option>`)}</select></label>
      ${mode.includes('ttl') ? html`
        <label>${t('TTL in seconds')}<input name="ttl" type="number" min="1" max="2000000" value="3600" required></label>` : ''}
      <label>${t('permissions')}<select name="acl">
        <option value="open">${t('everybody may do everything')}</option>
        <option value="parent">${t('the same ACL as the parent')}</option></select></label>`,
    action: t('Create'),
  }, (form) => request('POST', 'znode', {
    path: fromField(form.get('path')),
    mode: form.get('mode'),
    acl: form.get('acl'),
    ttl: (form.get('ttl') ?? 0) * SECOND,
    parents: true,
  }, fromField(form.get('data').replaceAll('\r\n', '\n'))));
  if (made) {
    await relist(parent(made.path));
    say(t('Created.'), made.path);
    select(made.path);
  }
}

async function transfer(znode, verb, title, action, done) {
  const made = await ask({
    title: tell(title, znode),
    content: () => html`
      <label>${t('new path')}<input name="to" required autofocus spellcheck="false" autocomplete="off" .defaultValue=${toLine(znode.path)}></label>
      <p class="hint">${znode.stat.children ? t('All znodes below it go with it.') : ''}</p>`,
    action,
  }, (form) => requestWithProgress('POST', verb, { path: znode.path, to: fromField(form.get('to')), partial: true }));
  if (made) {
    const draft = drafts.get(znode.path);
    if (verb === 'move' && draft) {
      const { stat: { mzxid, version } } = await get('znode', { path: made.path });
      drafts.delete(znode.path);
      drafts.set(made.path, { ...draft, mzxid, version });
    }
    await relist(parent(znode.path), parent(made.path));
    say(tell(done, made) + omissions([made]), made.path, Boolean(omissions([made])));
    select(made.path);
  }
}

export const copy = (znode) => transfer(znode, 'copy', 'Copy {path}', t('Copy'), 'Znodes copied: {count}.');
export const move = (znode) => transfer(znode, 'move', 'Move or rename {path}', t('Move'), 'Znodes moved: {count}.');

const forget = (top) => [drafts, aclDrafts].forEach((all) => [...all.keys()]
  .filter((path) => path === top || path.startsWith(child(top, ''))).forEach((path) => all.delete(path)));

async function countBelow(path) {
  try {
    return await get('below', { path });
  } catch (e) {
    if (e.failure !== 'NO_AUTH') {
      throw e;
    }
    // Deleting needs a permission on the parent only. The server refuses if there are children.
    return { count: 0, hidden: true, zxid: e.values.zxid };
  }
}

/// Asks with the number of znodes as it is now. The server deletes none that were created later.
///
/// @param stat of a single znode, as the page shows it
async function removeAll(paths, title, stat) {
  let counts = await Promise.all(paths.map(countBelow));
  const replies = [];
  const below = () => counts.reduce((sum, one, i) => sum + (replies[i] ? 0 : one.count), 0);
  const total = () => below() + paths.length - replies.length;
  const removeOne = (path, { count: children, zxid }) => (children
    ? requestWithProgress('DELETE', 'subtree', { path, seen: zxid, partial: true })
    : request('DELETE', 'znode', { path, version: stat?.version ?? -1, seen: stat?.czxid ?? zxid }));
  const done = await ask({
    title,
    content: () => html`
      ${paths.length > 1 ? html`<ul class="paths">${paths.slice(replies.length).map((path) => html`<li><code>${path}</code></li>`)}</ul>` : ''}
      <p>${below() ? tell('Znodes below: {below}. They are deleted, too.', { below: below().toLocaleString() })
        : counts.some(({ hidden }) => hidden) ? t('You may not see whether it has children. If it has, nothing is deleted.')
          : t('There are no znodes below.')}</p>
      ${total() > AT_ONCE ? html`<p class="hint">${t('That many are deleted in several steps. If one fails, the earlier ones stay deleted.')}</p>` : ''}`,
    action: () => (total() > 1 ? tell('Delete {count} znodes', { count: total().toLocaleString() }) : t('Delete')),
    danger: true,
  }, async () => {
    // A second attempt goes on behind the paths that are done.
    for (let i = replies.length; i < paths.length; i++) {
      try {
        replies[i] = await removeOne(paths[i], counts[i]);
      } catch (e) {
        if (['ADDED', 'NOT_EMPTY', 'PARTLY'].includes(e.failure)) {
          counts = counts.with(i, await countBelow(paths[i]));
        }
        throw e;
      }
      if (!replies[i].omitted) {
        forget(paths[i]);
      }
    }
    return true;
  });
  const deleted = replies.reduce((sum, reply) => sum + reply.count, 0);
  const outcome = tell('Znodes deleted: {count}.', { count: deleted.toLocaleString() });
  await relist(...new Set(paths.map(parent)));
  if (omissions(replies) || (deleted && !done)) {
    await relist(...paths);
    throw new Error(outcome + omissions(replies));
  }
  return done && (deleted > 1 ? outcome : tell('{path} is deleted.', { path: paths[0] }));
}

export const remove = (znode) => act(znode.path, async () => {
  const done = await removeAll([znode.path], tell('Delete {path}?', znode), znode.stat);
  if (done) {
    say(done, parent(znode.path));
    select(parent(znode.path));
  }
});

// Those below others go with them.
const marked = () => [...marks.paths].sort().filter((path, _, all) => !all.some((top) => path.startsWith(child(top, ''))));

export const removeMarked = () => act(open.path, async () => {
  const done = await removeAll(marked(), tell('Delete {count} selected znodes?', { count: marked().length }));
  if (done) {
    marks.paths = null;
    await load();
  }
  return done;
});

/// The znodes from `top` down to the selected ones, without data. An import would create them open to everybody.
async function parentsOf(paths, top) {
  const above = new Set();
  for (let path of paths) {
    while (path !== top) {
      path = parent(path);
      above.add(path);
    }
  }
  above.delete('/');
  return Promise.all([...above].sort().map(async (path) => {
    // A hidden entry cannot be copied, and fewer entries allow no more.
    const acl = (await get('znode', { path })).acl?.filter((entry) => !/^digest:.*:x:\w*$/s.test(entry));
    return { path, acl: acl?.length ? acl : ['world:anyone:'], ifMissing: true };
  }));
}

async function save(paths, top) {
  const files = [];
  for (const path of paths) {
    files.push(await getLarge('export', { path, partial: true }));
  }
  const znodes = files.flatMap((file) => file.znodes);
  const all = [...await parentsOf(paths, top), ...znodes];
  download(`${nameOf(top) === '/' ? 'znodes' : nameOf(top)}.json`, [JSON.stringify({ path: top, znodes: all }, null, 2)], 'application/json');
  const done = tell('Znodes exported: {count}. Ephemerals are left out.', { count: znodes.length });
  if (omissions(files)) {
    throw new Error(done + omissions(files));
  }
  return done;
}

export const exportAll = (znode) => act(znode.path, () => save([znode.path], znode.path));

export const exportMarked = () => act(open.path, () => {
  const paths = marked();
  let top = parent(paths[0]);
  while (!paths.every((path) => path.startsWith(child(top, '')))) {
    top = parent(top);
  }
  return save(paths, top);
});

export async function importFile(event, znode) {
  const [file] = event.target.files;
  event.target.value = '';
  if (!file) {
    return;
  }
  await act(znode.path, async () => {
    const content = await request('POST', 'inspect', { path: znode.path }, file);
    const made = await ask({
      title: tell('Import {name}', file),
      content: () => html`
        <p>${tell('The file contains {count} znodes from {path}.', content)}</p>
        <label>${t('import them to')}<input name="to" required autofocus spellcheck="false" autocomplete="off"
          .defaultValue=${toLine(content.path)}></label>
        <label class="check"><input type="checkbox" name="overwrite" value="true">${t('overwrite znodes that exist')}</label>`,
      action: t('Import'),
    }, (form) => requestWithProgress('POST', 'import',
      { path: fromField(form.get('to')), overwrite: form.get('overwrite') ?? false }, file));
    if (made) {
      await relist(...branches.keys());
      say(tell('Znodes imported: {count}.', made) + omissions([made]), made.path, Boolean(omissions([made])));
      select(made.path);
      await load();
    }
  });
}
