// The sessions that watch the open znode.

import { html } from '../lib/lit-html.js';
import { get } from '../api.js';
import { t } from '../words.js';
import { explain } from './failures.js';
import { session } from './history.js';
import { draw } from './state.js';

let found = null; // { znode, sessions, error }

async function read(znode) {
  found = { znode, sessions: null, error: '' };
  const mine = found;
  try {
    mine.sessions = (await get('watchers', { path: znode.path })).sessions;
  } catch (e) {
    mine.error = explain(e);
  }
  draw();
}

export function view(znode) {
  if (found?.znode !== znode) {
    queueMicrotask(() => found?.znode !== znode && read(znode));
    return html`<p class="hint">${t('Loading …')}</p>`;
  }
  if (found.error) {
    return html`<p class="wrong">${found.error}</p>`;
  }
  return html`
    ${found.sessions?.length
      ? html`<ul class="paths">${found.sessions.map((id) => html`<li>${session(id)}</li>`)}</ul>`
      : html`<p>${found.sessions ? t('No session watches exactly this znode.') : t('Loading …')}</p>`}
    <p class="hint">${t('Only sessions connected to this server are shown.')}
      <button type="button" @click=${() => read(znode)}>${t('Refresh')}</button></p>`;
}
