// The state of this server and of its ensemble, which all pages need.

import { html } from './lib/lit-html.js';
import { get } from './api.js';
import { duration } from './format.js';
import { t, tell } from './words.js';

/// A reply that takes longer makes everything on the page old.
const PATIENCE = 3000;

let state = { servers: [] };
let heardAt = Date.now();
let askedAt = 0;
let failing = false;
let locked = false;

export const ensemble = () => state;

export async function refresh() {
  askedAt = Date.now();
  try {
    state = await get('ensemble');
    heardAt = Date.now();
    [failing, locked] = [false, false];
  } catch (e) {
    failing = true;
    // Nothing but the token of the server is needed here.
    locked = e.status === 401;
  }
  askedAt = 0;
}

/// How long this server has been silent; 0 if it replies.
export const silentMillis = () =>
  (failing || (askedAt && Date.now() - askedAt > PATIENCE) ? Math.max(1, Date.now() - heardAt) : 0);

/// Whether a server does all that its role asks for. A leader with leaderServes=no does, without serving clients.
export const isActive = (server) => Boolean(server.serving || server.dedicated_leader);

/// Whether another server is down or frozen.
export const isSilent = (server) => server.silent_millis > 0;

/// Whether the reply of another server is overdue, although it is not known to be down.
export const isSlow = (server) => server.awaited_millis > PATIENCE;

const names = (servers) => servers.map((server) => server.id).join(t(', '));

/// `server 1` or `servers 1, 2`.
export const serversNamed = (servers) =>
  (servers.length > 1 ? t('servers {servers}', { servers: names(servers) }) : t('server {servers}', { servers: names(servers) }));

function clients() {
  if (state.holding) {
    return t('Clients of this server stay connected, and their requests wait.');
  }
  return state.read_only
    ? t('Clients that accept a read-only server can read. Nobody can write.')
    : t('Clients of this server can neither read nor write.');
}

/// Why this server does not serve, and what that means for its clients.
export function withoutLeader() {
  const voters = state.servers.filter((server) => server.votes);
  const missing = voters.filter(isSilent);
  const works = clients();
  const stall = state.conditions.find((one) => one.kind === 'disk_stalled');
  if (stall) {
    return [tell(stall.templates.sentence), works];
  }
  if (missing.length && voters.length - missing.length < (state.majority ?? 0)) {
    const facts = { there: voters.length - missing.length, all: voters.length, needed: state.majority, missing: serversNamed(missing) };
    return [t('No quorum: {there} of {all} voting servers reply, {needed} are needed. Missing: {missing}.', facts), works];
  }
  return [state.state === 'LOOKING'
    ? t('This server is looking for a leader.')
    : t('This server is joining its leader.'), works];
}

/// What keeps the visitor from seeing, or clients from working.
///
/// @param hasVerdict whether the page itself tells that clients cannot work
export function notice(hasVerdict) {
  if (locked) {
    return html`
      <p class="notice bad" role="alert">${t('This console needs the token of the server.')}
        <button @click=${() => location.reload()}>${t('Enter the token')}</button></p>`;
  }
  const silent = silentMillis();
  if (silent) {
    return html`
      <p class="notice bad" role="alert"><b>${t('This server does not reply.')}</b>
        ${state.version ? t('All numbers are old.') : ''} ${t('The page tries again every two seconds.')}
        <span class="ago" aria-hidden="true">${t('No reply for {time}', { time: duration(silent) })}</span></p>`;
  }
  if (!state.version || isActive(state) || hasVerdict) {
    return '';
  }
  const [problem, works] = withoutLeader();
  const kept = state.read_only ? t('All pages go on working.') : t('All pages but Znodes go on working.');
  return html`<p class="notice warn" role="status"><b>${problem}</b> ${works} ${kept}</p>`;
}
