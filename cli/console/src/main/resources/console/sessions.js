// The sessions of clients, with their ephemeral znodes and watches.

import { html } from './lib/lit-html.js';
import { get, request } from './api.js';
import { clock, duration, number } from './format.js';
import { source, refreshAll } from './live.js';
import { link } from './names.js';
import { ensemble } from './status.js';
import { table } from './table.js';
import { t } from './words.js';

const ORDERS = ['session', 'client', 'requests', 'ephemerals', 'watches'];

const wanted = { search: '', sort: 'session' };
const list = source(() => get('sessions', wanted), { sessions: [], total: 0, connected: 0, found: 0 });
let closed = '';

const paths = (some, count) => (count ? html`
  <details>
    <summary>${number(count)}</summary>
    <ul>${some.map((path) => html`<li>${link(path)}</li>`)}
      ${count > some.length ? html`<li>${t('and {count} more', { count: number(count - some.length) })}</li>` : ''}</ul>
  </details>` : '0');

async function close(session, draw) {
  const question = t('Close session {id} of {client}? Its ephemeral znodes ({count}) are deleted, and the client has to open a new session.',
    { id: session.id, client: session.client, count: session.ephemeral_count });
  if (!confirm(question)) {
    return;
  }
  await request('POST', 'sessions', { close: session.id });
  closed = session.id;
  await list.refresh();
  draw();
}

const client = (session) => (session.client
  ? html`<code>${session.client}</code>${session.encrypted ? html` <small>TLS</small>` : ''}
      <small class="line">${t('since {time}', { time: clock(session.since) })}</small>`
  : html`<span class="hint">${t('not connected here; opened at server {server}', { server: session.opened_by })}</span>`);

const columns = (draw) => [
  { title: t('session'), type: 'id', cell: (session) => html`<code>${session.id}</code>` },
  { title: t('client'), cell: client },
  { title: t('session timeout'), type: 'number', cell: (session) => (session.timeout_millis ? duration(session.timeout_millis) : '') },
  { title: t('requests'), type: 'number', cell: (session) => (session.client ? number(session.requests) : '') },
  { title: t('ephemerals'), cell: (session) => paths(session.ephemerals, session.ephemeral_count) },
  { title: t('watches'), cell: (session) => (session.client ? paths(session.watches, session.watch_count) : '') },
  ...(ensemble().changes ? [{
    title: '',
    cell: (session) => (session.client ? html`
      <button class="danger" aria-label=${t('Close session {id}', { id: session.id })} @click=${() => close(session, draw)}>${t('Close')}</button>` : ''),
  }] : []),
];

async function want(changed, draw) {
  Object.assign(wanted, changed);
  await list.refresh();
  draw();
}

const view = (draw) => html`
  <form class="bar" role="search" @submit=${(event) => event.preventDefault()}>
    <input type="search" aria-label=${t('Search')} placeholder=${t('Session, client address or path')}
      .value=${wanted.search}
      @input=${(event) => want({ search: event.target.value }, draw)}>
    <label>${t('Sort by')}
      <select @change=${(event) => want({ sort: event.target.value }, draw)}>
        ${ORDERS.map((sort) => html`<option value=${sort} ?selected=${sort === wanted.sort}>${t(sort)}</option>`)}
      </select></label>
  </form>
  <p class="hint" role="status">${closed ? t('Session {id} is closed.', { id: closed }) : ''}
    ${t('{total} sessions in the ensemble, {connected} of them connected to this server.',
      { total: number(list.value.total), connected: number(list.value.connected) })}
    ${list.value.found > list.value.sessions.length
      ? t('The first {shown} of {found} are shown. Search for others.',
        { shown: list.value.sessions.length, found: number(list.value.found) }) : ''}</p>
  ${list.value.sessions.length
    ? table(columns(draw), list.value.sessions, (session) => session.id, { label: t('Sessions') })
    : html`<p>${wanted.search ? t('Nothing found.') : t('No clients are connected.')}</p>`}`;

export const sessions = { refresh: () => refreshAll(list), view };
