// Recent changes of a znode, also of a deleted one, and how to restore its data.

import { html } from '../lib/lit-html.js';
import { get, request, visitor } from '../api.js';
import { t } from '../words.js';
import { contentOf, download, size } from './content.js';
import { differences } from './diff.js';
import { actOnce, explain, tell } from './failures.js';
import { draw, load, nameOf, open } from './state.js';

const SHOWN = 100_000;

// The server reads all its log files for a list: the page waits this many times as long before it asks again.
const PAUSE = 20;

let past = null; // { path, visitor, mzxid, changes, error, until }
let reading = false;

async function read() {
  const { path, znode } = open;
  const found = { path, visitor: visitor(), mzxid: znode?.stat?.mzxid, changes: [], error: '' };
  const start = Date.now();
  reading = true;
  try {
    found.changes = (await get('history', { path })).changes;
    for (const change of found.changes) {
      change.content = await contentOf(change);
    }
  } catch (e) {
    found.error = explain(e);
  }
  reading = false;
  past = { ...found, until: Date.now() + PAUSE * (Date.now() - start) };
  draw();
}

const restore = ({ content, time, zxid }) => actOnce(open.path, async () => {
  const { path, znode } = open;
  const present = znode ? { version: znode.stat.version, seen: znode.stat.czxid } : {};
  await request('POST', 'restore', { path, zxid, ...present }, content.bytes);
  await load();
  return tell('The data of {time} are restored.', { time: when(time) });
});

export const when = (millis) => (millis ? new Date(millis).toLocaleString(undefined, { hour12: false }) : '–')
  // Some languages put marks of direction into dates, which the page would show.
  .replace(/\p{Cf}/gu, '');

export const session = (id) => (id === '(hidden)' ? t('(hidden)')
  : html`<a href="#/Sessions?${new URLSearchParams({ session: id })}"><code>${id}</code></a>`);

function value(change, before, changes) {
  const { content } = change;
  const text = content.text?.slice(0, SHOWN);
  return html`
    ${text === undefined ? html`<p class="hint">${t('binary data')}</p>`
      : before?.content.text && before.readable ? differences(before.content.text.slice(0, SHOWN), text)
      : html`<pre class="differences" tabindex="0">${text}</pre>`}
    <p class="tools">
      ${changes ? html`<button type="button" @click=${() => restore(change)}>${t('Restore these data')}</button>` : ''}
      <button type="button" @click=${() => download(nameOf(open.path), [content.bytes])}>${t('Download')}</button>
    </p>`;
}

const hasValue = (change) => change.what !== 'deleted' && change.readable && !change.content.none;

const item = (change, before, changes) => {
  const head = html`${t(change.what)} ${when(change.time)}`;
  const who = html`<small>${session(change.session)} · <code>${change.zxid}</code></small>`;
  return hasValue(change) ? html`
    <li><details><summary>${head} · ${size(change.content.bytes.length)}</summary>${value(change, before, changes)}</details> ${who}</li>`
    : html`<li>${head} ${change.readable || change.what === 'deleted' ? '' : html`<small>${t('(not readable for you)')}</small>`} ${who}</li>`;
};

/// @param changes whether the console may make changes
export function view(changes) {
  const { path, znode } = open;
  // Another user may not see the same values.
  past = past?.visitor === visitor() ? past : null;
  const news = past?.path === path && past.mzxid !== znode?.stat?.mzxid && Date.now() > past.until;
  if ((past?.path !== path || news) && !reading) {
    queueMicrotask(read);
  }
  if (past?.path !== path) {
    return html`<p class="hint">${t('Reading the log …')}</p>`;
  }
  if (past.error) {
    return html`<p class="wrong">${past.error}</p>`;
  }
  return past.changes.length
    ? html`<ol class="past">${past.changes.map((one, i) => item(one, past.changes[i + 1], changes))}</ol>`
    : html`<p class="hint">${t('The log files of this server contain no change of this znode that you may see.')}</p>`;
}
