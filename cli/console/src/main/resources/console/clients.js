// Which clients load the ensemble, and the operator's rules for them.

import { html } from './lib/lit-html.js';
import { get, request } from './api.js';
import { clock, number, size } from './format.js';
import { source, refreshAll } from './live.js';
import { link } from './names.js';
import { ensemble } from './status.js';
import { table } from './table.js';
import { sentences, t } from './words.js';

const OTHERS = 'others';
const ACTIONS = {
  dry_run: { name: 'Dry run of a limit', mark: 'dry run of {rate}/s', counted: 'requests beyond the rate: {count}', hasRate: true },
  limit: { name: 'Limit', mark: 'limited to {rate}/s', counted: 'requests beyond the rate: {count}', hasRate: true },
  close: {
    name: 'Close sessions',
    counted: 'sessions closed: {count}',
    question: 'Close all sessions of {client}? Its ephemeral znodes are deleted. This cannot be undone.',
  },
  refuse: {
    name: 'Refuse',
    mark: 'refused',
    counted: 'connections refused: {count}',
    question: 'Refuse {client}? Its sessions expire unless the rule ends within their timeout.',
  },
};

const load = source(() => get('clients'), { clients: [], rules: [], servers: [] });
const draft = { client: '', action: 'dry_run', rate: '100', minutes: '' };
let last = null;

const rate = (value) => number(value, { maximumFractionDigits: value < 10 ? 1 : 0 });
const isHidden = (client) => client.endsWith(':(hidden)');
const isAddress = (client) => /^ip:|^[\da-f.:[\]]+$/i.test(client) && /[.:]/.test(client);

export const hiddenLogins = (names) => (names.some(isHidden) ? html`
  <p class="hint">${t('A server shows login names only in its own console, and only to an operator. To enter its token, open Sign in there.')}</p>` : '');

async function change(parameters, draw) {
  last = null;
  const reply = await request('POST', 'clients', parameters);
  const isKnown = reply.seen_here || load.value.clients.some((one) => one.client === reply.client || (isHidden(one.client) && !isAddress(reply.client)));
  last = { client: reply.client, isUnknown: !isKnown && parameters.action !== 'undo' };
  await load.refresh();
  draw();
}

async function apply(event, draw) {
  event.preventDefault();
  const { client, action, minutes } = draft;
  const { question, hasRate } = ACTIONS[action];
  if (!question || confirm(t(question, { client }))) {
    const time = minutes && action !== 'close' ? { seconds: minutes * 60 } : {};
    await change({ client, action, ...(hasRate ? { rate: draft.rate } : {}), ...time }, draw);
  }
}

function choose(client, draw) {
  draft.client = client;
  draw();
  document.querySelector('.rule select').focus();
}

const marks = (client) => load.value.rules.filter((rule) => rule.client === client && ACTIONS[rule.action].mark).map((rule) => html`
  <span class="ruled ${rule.action}">${t(ACTIONS[rule.action].mark, { rate: number(rule.rate) })}</span>`);

const IDLE = {
  cost_micros: 0, requests: 0, writes: 0, connects: 0, bytes_in: 0, bytes_out: 0, sessions: 0, watches: 0, ephemerals: 0, subtrees: [], servers: [],
};

/// No server lists a refused client, as it causes no load. Its row shows why it is gone.
function rows() {
  const { clients: listed, rules } = load.value;
  const refused = new Set(rules.filter((rule) => rule.action === 'refuse').map((rule) => rule.client));
  listed.forEach((one) => refused.delete(one.client));
  return [...listed, ...[...refused].map((client) => ({ ...IDLE, client }))];
}

const ruleButton = (client, draw) => (ensemble().changes && client !== OTHERS && !isHidden(client) ? html`
  <button class="lead" aria-label=${t('New rule for {client}', { client })} @click=${() => choose(client, draw)}>${t('New rule')}</button>` : '');

const sessionsLink = ({ client, sessions }) => (client === OTHERS || !sessions ? number(sessions) : html`
  <a href="#/Sessions?${new URLSearchParams({ client })}" title=${t('Show the sessions')}>${number(sessions)} ›</a>`);

const clientColumns = (draw) => [
  {
    title: t('client'),
    cell: ({ client, servers }) => html`${client === OTHERS ? t('all others') : html`<code>${client}</code>`} ${marks(client)}
      <span class="line">${ensemble().standalone || !servers.length ? '' : html`<small>${t('server')} ${servers.join(t(', '))}</small>`}
        ${ruleButton(client, draw)}</span>`,
  },
  { title: 'CPU', type: 'number', cell: (one) => `${rate(one.cost_micros / 10_000)} %` },
  { title: t('requests'), type: 'number', cell: (one) => rate(one.requests) },
  { title: t('writes'), type: 'number', cell: (one) => rate(one.writes) },
  { title: t('connects'), type: 'number', cell: (one) => rate(one.connects) },
  { title: t('in / out'), type: 'number', cell: (one) => html`${size(one.bytes_in)} <span class="line">${size(one.bytes_out)}</span>` },
  { title: t('sessions'), type: 'number', cell: sessionsLink },
  { title: t('watches'), type: 'number', cell: (one) => number(one.watches) },
  { title: t('ephemerals'), type: 'number', cell: (one) => number(one.ephemerals) },
  {
    title: t('busiest subtrees'),
    type: 'subtrees',
    cell: (one) => one.subtrees.map((tree) => html`<span class="subtree">${link(tree.path)} <small>${rate(tree.per_second)}</small></span>`),
  },
];

const ruleColumns = (draw) => [
  { title: t('client'), cell: (rule) => html`<code>${rule.client}</code>` },
  { title: t('rule'), cell: (rule) => html`${t(ACTIONS[rule.action].name)} ${rule.rate ? `${number(rule.rate)}/s` : ''}` },
  { title: t('created'), cell: (rule) => clock(rule.since) },
  { title: t('ends'), cell: (rule) => (rule.until && rule.action !== 'close' ? clock(rule.until) : '–') },
  { title: t('so far'), cell: (rule) => t(ACTIONS[rule.action].counted, { count: number(rule.count) }) },
  ...(ensemble().changes ? [{
    title: '',
    cell: ({ client, action }) => (action === 'close' || isHidden(client) ? '' : html`
      <button class="lead" @click=${() => change({ action: 'undo', client, only: action }, draw)}>${t('Undo')}</button>`),
  }] : []),
];

const form = (draw) => html`
  <form class="bar rule" aria-label=${t('New rule')} @submit=${(event) => apply(event, draw)}
    @input=${({ target }) => { draft[target.name] = target.value; draw(); }}>
    <input name="client" required aria-label=${t('client')} placeholder=${t('Client or IP address')} .value=${draft.client}>
    <select name="action" aria-label=${t('rule')}>${Object.entries(ACTIONS).map(([action, { name }]) => html`
      <option value=${action} ?selected=${action === draft.action}>${t(name)}</option>`)}</select>
    ${ACTIONS[draft.action].hasRate ? html`
      <label>${t('requests/s on each server')} <input name="rate" type="number" min="1" max="999999999" required .value=${draft.rate}></label>` : ''}
    ${draft.action === 'close' ? '' : html`
      <label>${t('minutes')} <input name="minutes" type="number" min="1" max="9999999" ?required=${draft.action === 'refuse'}
        placeholder=${draft.action === 'refuse' ? '' : t('no end')} .value=${draft.minutes}></label>`}
    <button>${t('Apply')}</button>
  </form>
  ${isAddress(draft.client) && ['limit', 'refuse'].includes(draft.action) ? html`
    <p class="slow">${t('A rule for an address also applies to the handshakes of all applications there that log in later.')}</p>` : ''}
  <p class="hint" role="status">${last ? sentences([
    t('The rules for {client} are changed.', last),
    last.isUnknown && t('No server lists this client. Check its name.')]) : ''}</p>`;

const view = (draw) => html`
  ${load.value.servers.filter((server) => server.problem).map((server) => html`
    <p class="slow">${t('Server {server}: {problem}', { server: server.id, problem: t(server.problem) })}</p>`)}
  <section class="load">
    <h2>${t('Load by client')}</h2>
    <p class="hint">${t('All servers together; rates are per second. CPU is an estimate, in percent of one core.')}</p>
    ${hiddenLogins([...rows(), ...load.value.rules].map((one) => one.client))}
    ${rows().length
      ? table(clientColumns(draw), rows(), (one) => one.client, { label: t('Load by client') })
      : html`<p>${t('No clients are connected.')}</p>`}
  </section>
  <section>
    <h2>${t('Rules')}</h2>
    ${ensemble().changes ? form(draw) : html`<p class="hint">${t('The console cannot change rules, unless console.changes=true.')}</p>`}
    ${load.value.rules.length
      ? table(ruleColumns(draw), load.value.rules, (rule) => `${rule.action} ${rule.since} ${rule.client}`, { label: t('Rules') })
      : html`<p>${t('No rules are in force.')}</p>`}
  </section>`;

export const clients = { refresh: () => refreshAll(load), view };
