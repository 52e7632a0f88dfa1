// The sessions of all servers, with their logins, ephemeral znodes and watches.

import { html } from './lib/lit-html.js';
import { live } from './lib/directives/live.js';
import { get, request } from './api.js';
import { hiddenLogins } from './clients.js';
import { clock, duration, number } from './format.js';
import { source, refreshAll } from './live.js';
import { link } from './names.js';
import { problemNotes, reason } from './peers.js';
import { ensemble, serversNamed } from './status.js';
import { table } from './table.js';
import { t } from './words.js';

const ORDERS = ['session', 'client', 'server', 'requests', 'ephemerals', 'watches'];

const wanted = { search: '', sort: 'session' };

/// Other pages link to the sessions of a `client`, or to one `session`.
const linked = (name) => new URLSearchParams(location.hash.split('?')[1]).get(name) ?? '';

async function ask() {
  const { hash } = location;
  return { ...await get('sessions', { ...wanted, search: linked('session') || wanted.search, client: linked('client'), peers: true }), hash };
}

const list = source(ask, {});

// An earlier search would hide what the link is for.
addEventListener('hashchange', () => {
  wanted.search = linked('client') || linked('session') ? '' : wanted.search;
});

let closed = '';

const paths = (some, count) => (some.length ? html`
  <details>
    <summary>${number(count)}</summary>
    <ul>${some.map((path) => html`<li>${link(path)}</li>`)}
      ${count > some.length ? html`<li>${t('and {count} more', { count: number(count - some.length) })}</li>` : ''}</ul>
  </details>` : number(count));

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
  : html`<span class="hint">${t('no connection known; opened at server {server}', { server: session.opened_by })}</span>`);

const logins = (session) => (session.logins?.length
  ? session.logins.map((login) => html`<code class="line">${login}</code>`)
  : html`<span class="hint">${session.logins ? t('none') : t('unknown')}</span>`);

const columns = (draw) => [
  { title: t('session'), type: 'id', cell: (session) => (session.id ? html`<code>${session.id}</code>` : '–') },
  { title: t('client'), type: 'address', cell: client },
  { title: t('logins'), type: 'logins', cell: logins },
  ...(ensemble().standalone ? [] : [{ title: t('server'), type: 'number', cell: (session) => session.server ?? '' }]),
  { title: t('session timeout'), type: 'number', cell: (session) => (session.timeout_millis ? duration(session.timeout_millis) : '') },
  { title: t('requests'), type: 'number', cell: (session) => (session.client ? number(session.requests) : '') },
  { title: t('ephemerals'), cell: (session) => paths(session.ephemerals, session.ephemeral_count) },
  { title: t('watches'), cell: (session) => (session.logins ? paths(session.watches, session.watch_count) : '') },
  ...(ensemble().changes ? [{
    title: '',
    cell: (session) => (session.server === ensemble().self ? html`
      <button class="danger" aria-label=${t('Close session {id}', { id: session.id })} @click=${() => close(session, draw)}>${t('Close')}</button>` : ''),
  }] : []),
];

async function want(changed, draw) {
  Object.assign(wanted, changed);
  await list.refresh();
  draw();
}

const counts = ({ total, servers }) => [
  t('{total} sessions in the ensemble', { total: number(total) }),
  ...servers.filter((server) => servers.length > 1 && server.connected !== null)
    .map((server) => t('{count} on server {server}', { count: number(server.connected), server: server.id })),
].join(' · ');

const gaps = (servers) => [
  problemNotes(servers.filter((server) => server.connected === null), (some, problem) => [
    t('Connections of {servers} are missing.', { servers: serversNamed(some) }),
    problem === 'zookeeper'
      ? t('ZooKeeper reports them with cons in 4lw.commands.whitelist, which shows session ids to every client.')
      : reason(problem, 'conn')]),
  problemNotes(servers.filter((server) => server.connected !== null), (some, problem) => [
    t('Logins and watches of {servers} are missing.', { servers: serversNamed(some) }), reason(problem, 'conn')]),
];

const key = (session) => session.id ?? `${session.server} ${session.client}`;

const results = (known, draw) => html`
  <p class="hint" role="status">${closed ? t('Session {id} is closed.', { id: closed }) : ''}
    ${counts(known)}
    <span class="line">${known.found > known.sessions.length
      ? t('The first {shown} of {found} are shown. Search for others.', { shown: known.sessions.length, found: number(known.found) }) : ''}</span></p>
  ${gaps(known.servers)}
  ${hiddenLogins(known.sessions.flatMap((session) => session.logins ?? []))}
  ${known.sessions.length
    ? html`<div class="sessions">${table(columns(draw), known.sessions, key, { label: t('Sessions') })}</div>`
    : html`<p>${known.total ? t('Nothing found.') : t('No clients are connected.')}</p>`}
  ${known.sessions.some((session) => session.client && session.server !== ensemble().self) ? html`
    <p class="hint">${t('To close a session, or to see its watched paths or a missing id, use the console of its server.')}</p>` : ''}`;

const view = (draw) => html`
  <form class="bar" role="search" @submit=${(event) => event.preventDefault()}>
    <input type="search" aria-label=${t('Search')} placeholder=${t('Session, client address, login or path')}
      .value=${live(wanted.search)} ?disabled=${linked('session')}
      @input=${(event) => want({ search: event.target.value }, draw)}>
    <label>${t('Sort by')}
      <select @change=${(event) => want({ sort: event.target.value }, draw)}>
        ${ORDERS.map((sort) => html`<option value=${sort} ?selected=${sort === wanted.sort}>${t(sort)}</option>`)}
      </select></label>
  </form>
  ${linked('client') || linked('session') ? html`
    <p>${t('Only')} <code>${linked('client') || linked('session')}</code> · <a href="#/Sessions">${t('Show all')}</a></p>` : ''}
  ${list.failure?.status === 403 ? ''
    : list.value.hash === location.hash ? results(list.value, draw) : html`<p class="hint">${t('Loading …')}</p>`}`;

export const sessions = { refresh: () => refreshAll(list), view };
