// The servers of the ensemble.

import { html, svg } from './lib/lit-html.js';
import { request } from './api.js';
import { events } from './elections.js';
import { duration, number } from './format.js';
import { refreshAll } from './live.js';
import { ensemble as state, isActive, isSilent, isSlow, refresh as refreshState } from './status.js';
import { table } from './table.js';
import { sentences, t, tell } from './words.js';

/// Requests of a moment: a server that is behind by less is up to date.
const USUAL_LAG = 1000n;
const COUNTER = 0xffffffffn;

const isKnown = (server) => Boolean(server.role) && !isSilent(server);

// Draws the servers on a circle, with a line from each follower to the leader.
function place(index, count) {
  const angle = (2 * Math.PI * index) / count - Math.PI / 2;
  return { x: 160 + 105 * Math.cos(angle), y: 140 + 95 * Math.sin(angle) };
}

const type = (server) => (isSilent(server) ? 'gone' : server.role || 'unknown');

function circle(all) {
  const places = all.map((_, i) => place(i, all.length));
  const leader = places[all.findIndex((server) => server.role === 'leading' && isKnown(server))];
  return html`
    <svg class="circle" viewBox="0 0 320 290" role="img" aria-label=${t('Followers are connected to their leader')}>
      ${all.map((server, i) => leader && leader !== places[i] && isKnown(server) && server.role !== 'looking'
        ? svg`<line x1=${leader.x} y1=${leader.y} x2=${places[i].x} y2=${places[i].y}></line>` : '')}
      ${all.map((server, i) => svg`
        <g class=${type(server)}>
          <circle cx=${places[i].x} cy=${places[i].y} r="27"></circle>
          <text x=${places[i].x} y=${places[i].y + 6}>${server.id}</text>
        </g>`)}
    </svg>`;
}

function role(server) {
  const reason = server.refusal ?? (server.silent_millis === undefined ? t('Its line in the configuration names no client port.') : '');
  const told = server.role ? t(server.role) : html`<span title=${reason}>${t('unknown')}</span>`;
  return html`${isSilent(server) ? html`<s>${told}</s>` : told}${server.id === state().self ? html` <small>(${t('this server')})</small>` : ''}`;
}

/// The id of the server that was asked to lead, until the answer arrives.
let successor = null;

async function makeLeader(id, draw) {
  if (!confirm(t('Make server {server} the leader? Requests wait for a moment.', { server: id }))) {
    return;
  }
  successor = id;
  draw();
  try {
    await request('POST', 'leader', { server: id });
    await Promise.all([refreshState(), refreshAll(events)]);
  } finally {
    successor = null;
    draw();
  }
}

/// A server without a client port in its line has no known role; the leader refuses if it cannot take over.
const mayLead = (server) => server.votes && server.id !== state().leader && !isSilent(server) && (server.role ?? 'following') === 'following';

const leaderButton = (server, draw) => (state().changes && isActive(state()) && mayLead(server) ? html`
  <button class="lead" ?disabled=${successor !== null} aria-label=${t('Make leader: server {server}', { server: server.id })}
    @click=${() => makeLeader(server.id, draw)}>${t('Make leader')}</button>` : '');

/// The id of the server that was asked to rejoin, until the answer arrives.
let rejoiner = null;

async function rejoin(id, draw) {
  const question = t('Let server {server} give up its data, and join the others? Its files are kept as replaced-*.', { server: id });
  if (!confirm(sentences([tell(state().rejoin.holdings), question]))) {
    return;
  }
  rejoiner = id;
  draw();
  try {
    await request('POST', 'rejoin', { server: id });
    await Promise.all([refreshState(), refreshAll(events)]);
  } finally {
    rejoiner = null;
    draw();
  }
}

const rejoinButton = (server, draw) => (state().changes && state().rejoin?.servers.includes(server.id) ? html`
  <button class="rejoin" ?disabled=${rejoiner !== null} aria-label=${t('Rejoin: server {server}', { server: server.id })}
    @click=${() => rejoin(server.id, draw)}>${t('Rejoin')}</button>` : '');

function newest(all) {
  const known = all.filter((server) => server.zxid && isKnown(server)).map((server) => BigInt(server.zxid));
  return known.reduce((a, b) => (a > b ? a : b), 0n);
}

/// Whether a server replies, serves clients and has what the others have.
function health(server) {
  if (isSilent(server)) {
    return html`<b class="wrong">${t('no reply for {time}', { time: duration(server.silent_millis) })}</b>`;
  }
  if (isSlow(server)) {
    return html`<span class="slow">${t('reply awaited for {time}', { time: duration(server.awaited_millis) })}</span>`;
  }
  if (server.refusal) {
    return html`<span class="slow" title=${server.refusal}>${t('runs, but TLS with the stores of this server fails')}</span>`;
  }
  if (server.serving === undefined) {
    return '';
  }
  if (server.differs_at) {
    return html`<b class="wrong">${t('its data differ since txn {zxid}', { zxid: server.differs_at })}</b>`;
  }
  if (server.holding) {
    return html`<span class="slow">${t('holds its clients')}</span>`;
  }
  if (server.dedicated_leader) {
    return html`<span class="good">${t('leads only (leaderServes=no)')}</span>`;
  }
  if (!server.serving) {
    return html`<span class="slow">${server.read_only ? t('serves reads only') : t('serves no clients')}</span>`;
  }
  // An earlier reply has an earlier zxid, which says nothing about a lag.
  if (server.awaited_millis || !server.zxid) {
    return html`<span class="good">${state().in_sync.includes(server.id) ? t('up to date') : t('running')}</span>`;
  }
  const last = BigInt(server.zxid);
  const best = newest(state().servers);
  const sameEpoch = last >> 32n === best >> 32n;
  // A new ZooKeeper leader reports the start of its epoch, which is no txn.
  if ((best & COUNTER) !== 0n && best - last > (sameEpoch ? USUAL_LAG : 0n)) {
    return html`<span class="slow">${sameEpoch
      ? t('{count} txns behind', { count: number(Number((best & COUNTER) - (last & COUNTER))) })
      : t('behind, in an earlier epoch')}</span>`;
  }
  return html`<span class="good">${t('up to date')}</span>`;
}

/// A wildcard says where a server listens, but not how to reach it.
function clientAddress(server) {
  const host = server.host.includes(':') && !server.host.startsWith('[') ? `[${server.host}]` : server.host;
  return (server.client_address || server.secure_client_address || host).replace(/^(0\.0\.0\.0|\[[0:]+\])(?=:)/, host);
}

const isRemoved = () => state().servers.length > 0 && !state().servers.some((server) => server.id === state().self);

const columns = (draw) => [
  { title: t('server'), cell: (server) => server.id },
  { title: t('role'), type: 'role', cell: (server) => html`${role(server)} ${leaderButton(server, draw)}${rejoinButton(server, draw)}` },
  { title: t('state'), cell: health },
  { title: t('client address'), cell: (server) => html`<code>${clientAddress(server)}</code>` },
  { title: t('last txn'), cell: (server) => html`<code>${server.zxid ?? ''}</code>` },
  { title: t('connections'), type: 'number', cell: (server) => (server.zxid ? server.connections : null) ?? '' },
];

export const servers = (draw) => html`
  <section class="ensemble" aria-labelledby="servers">
    ${state().servers.length > 1 ? circle(state().servers) : ''}
    <div>
      <h2 id="servers">${t('Servers')}</h2>
      ${state().version ? html`
        <p class="facts">
          ${state().standalone ? t('One server alone, without an ensemble') : t('{count} servers', { count: state().servers.length })}
          · ${t('epoch')} ${state().epoch} · ${t('last txn')} <code>${state().zxid}</code>
          · ${t('this server runs for {time}', { time: duration(state().uptime_millis) })}
        </p>` : ''}
      ${isRemoved() ? html`
        <p class="slow removed">${t('Server {server} is no member: it was removed, or is not added yet.', { server: state().self })}</p>` : ''}
      ${state().servers.length ? table(columns(draw), state().servers, (server) => server.id, { label: t('Servers'), type }) : ''}
    </div>
  </section>`;
