// The answer to "is it well?", and the facts behind it.

import { html, svg } from '../lib/lit-html.js';
import { isActive, isSilent, isSlow, serversNamed, silentMillis, withoutLeader } from '../status.js';
import { sentences, t } from '../words.js';

const SIGNS = {
  well: svg`<path d="M7 12.5l3.5 3.5 6.5-7.5"></path>`,
  warning: svg`<path d="M12 6.5v7m0 4v.01"></path>`,
  critical: svg`<path d="M8 8l8 8m0-8l-8 8"></path>`,
  unknown: svg`<path d="M7.5 12h9"></path>`,
};

const others = (state) => state.servers.filter((server) => server.id !== state.self);
const servesNobody = (server) => !isSilent(server) && server.serving === false && !isActive(server);

/// Null if this server cannot know: its leader does not tell, and it cannot ask all voters.
function workingVoters(state) {
  const voters = state.servers.filter((server) => server.votes);
  if (state.in_sync.length) {
    return voters.filter((server) => state.in_sync.includes(server.id));
  }
  return voters.every((server) => server.serving !== undefined) ? voters.filter((server) => isActive(server) && !isSilent(server)) : null;
}

function redundancy(state) {
  if (state.standalone) {
    return [t('This server runs alone. If it fails, the service is down.')];
  }
  const leader = state.leader === null ? '' : t('Server {server} leads.', { server: state.leader });
  const working = workingVoters(state);
  if (!working) {
    return [leader];
  }
  const counts = { working: working.length, all: state.servers.filter((server) => server.votes).length, spare: working.length - state.majority };
  // With groups and weights, a quorum is not a fixed number of servers.
  if (state.majority === null) {
    return [t('{working} of {all} voting servers are in sync.', counts), leader];
  }
  return [counts.spare > 0
    ? t('{working} of {all} voting servers are in sync, so {spare} may fail.', counts)
    : t('{working} of {all} voting servers are in sync, and none of them may fail.', counts), leader];
}

const about = (servers, sentence) => (servers.length ? [sentence({ servers: serversNamed(servers) })] : []);

/// What this server sees of the others. It shows before their conditions do, and for servers that report none.
const observations = (state) => [
  ...about(others(state).filter(isSilent), (values) => t('No reply from {servers}.', values)),
  ...about(others(state).filter(isSlow), (values) => t('Slow to reply: {servers}.', values)),
  ...about(others(state).filter(servesNobody), (values) => t('Not serving: {servers}.', values)),
  ...about(others(state).filter((server) => server.differs_at), (values) => t('The data differ on {servers}.', values)),
];

const unasked = (state) => about(others(state).filter((server) => !server.conditions && !isSilent(server)),
  (values) => t('The conditions of {servers} cannot be read from here.', values));

function judge(state, conditions) {
  if (silentMillis()) {
    return { level: 'unknown', title: t('State unknown'), facts: [] };
  }
  if (!state.version) {
    return { level: 'unknown', title: t('Asking the server …'), facts: [] };
  }
  if (!isActive(state)) {
    return { level: 'critical', title: state.read_only ? t('Serving reads only') : t('Not serving'), facts: withoutLeader() };
  }
  const has = (severity) => conditions.some((one) => one.severity === severity);
  const seen = observations(state);
  const facts = [...redundancy(state), ...seen, ...unasked(state)];
  if (has('critical') || state.servers.some((server) => server.differs_at)) {
    return { level: 'critical', title: t('Needs action now'), facts };
  }
  return has('warning') || seen.length
    ? { level: 'warning', title: t('Serving, but needs attention'), facts }
    : { level: 'well', title: unasked(state).length ? t('This server is well') : t('All is well'), facts };
}

export function verdict(state, conditions) {
  const { level, title, facts } = judge(state, conditions);
  return html`
    <section class="verdict ${level}" aria-labelledby="verdict">
      <svg viewBox="0 0 24 24" aria-hidden="true"><circle cx="12" cy="12" r="12"></circle>${SIGNS[level]}</svg>
      <div>
        <div role="status"><h2 id="verdict">${title}</h2></div>
        <p>${sentences(facts)}</p>
      </div>
    </section>`;
}
