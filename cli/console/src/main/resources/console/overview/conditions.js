// The conditions of all servers that reply, each with what to do about it.

import { html } from '../lib/lit-html.js';
import { repeat } from '../lib/directives/repeat.js';
import { clock } from '../format.js';
import { isSilent, serversNamed } from '../status.js';
import { t, tell } from '../words.js';

const SEVERITIES = ['critical', 'warning', 'note'];

/// Every server reports these, with numbers that may differ for a moment. Some of their sentences are about one server.
const OF_ENSEMBLE = new Set([
  'no_spare_voter', 'voter_missing', 'server_lagging', 'rejoining', 'rejoining_without_quorum', 'heap_low', 'heap_full', 'backup_old',
  'counter_high', 'client_limited', 'client_refused',
]);

const isShared = (one) => OF_ENSEMBLE.has(one.kind) && !/this server/i.test(one.templates.sentence.text);

/// Most severe first. What several servers report is listed once, with `servers`.
export function conditions(state) {
  const others = state.servers.filter((server) => server.id !== state.self && !isSilent(server));
  const merged = new Map();
  for (const server of [{ id: state.self, conditions: state.conditions }, ...others]) {
    for (const one of server.conditions ?? []) {
      const key = isShared(one) ? one.kind : [one.kind, one.sentence, one.detail].join('\n');
      const known = merged.get(key) ?? merged.set(key, { ...one, key: `${one.kind} ${server.id}`, servers: [] }).get(key);
      known.since = Math.min(known.since, one.since);
      known.servers = [...known.servers, server].sort((a, b) => a.id - b.id);
    }
  }
  return [...merged.values()].sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
}

const COMMAND = /\b(quorate [a-z]+(?: undo CLIENT| --[a-z-]+| \d+)*)/;

const withCode = (sentence) => tell(sentence).split(COMMAND).map((part, i) => (i % 2 ? html`<code>${part}</code>` : part));

const severity = (one) => ({ critical: t('critical'), warning: t('warning'), note: t('note') })[one.severity] ?? one.severity;

const origin = (state, one) => (state.standalone || isShared(one) ? '' : html`<span class="origin">${serversNamed(one.servers)}</span> `);

const item = (state, one) => html`
  <li class=${one.severity} data-kind=${one.kind}>
    <span class="severity">${severity(one)}</span>
    <div>
      <p>${origin(state, one)}<b>${withCode(one.templates.sentence)}</b> ${one.templates.detail ? withCode(one.templates.detail) : ''}</p>
      <p><span class="hint">${t('What to do:')}</span> ${withCode(one.templates.advice)}</p>
    </div>
    <small>${t('since {time}', { time: clock(one.since) })}</small>
  </li>`;

export const conditionList = (state, all) => (all.length ? html`
  <section aria-labelledby="conditions">
    <h2 id="conditions" class="unseen">${t('Conditions')}</h2>
    <ul class="conditions">${repeat(all, (one) => one.key, (one) => item(state, one))}</ul>
  </section>` : '');
