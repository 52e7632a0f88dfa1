// The history of elections: who went away, who voted or handed over, who leads since when, and how long clients had to wait.

import { html } from './lib/lit-html.js';
import { repeat } from './lib/directives/repeat.js';
import { get } from './api.js';
import { clock, duration } from './format.js';
import { source } from './live.js';
import { isActive } from './status.js';
import { sentences, t, tell } from './words.js';

export const events = source(async () => (await get('news')).news, []);

/// A server that goes away does so shortly before the others notice that they have no leader.
const SHORTLY = 5000;

/// Sentences of the server, by their keys in the table of translations.
const HANDS_OVER = 'hands over the leadership to %s: %s';
const FORMER_LEADER = 'the former leader';

/// Whether a step shows that the leader has handed over: as the leader says it, or as the others do.
const isHandOver = (step) => step.text === HANDS_OVER || step.values.some((value) => value.text === FORMER_LEADER);

/// Joins the events between the loss of a leader and the moment when clients are served again.
function chapters(seen) {
  const all = [];
  let open = null;
  let leader = null;
  let announced = [];
  const last = () => open ?? all.findLast((one) => one.kind === 'election');
  for (const event of seen) {
    if (event.kind === 'start') {
      open = { kind: 'election', time: event.time, started: true, steps: [], lost: [] };
      all.push(open);
    } else if (event.kind === 'role' && isActive(event)) {
      if (open) {
        Object.assign(open, { end: event.time, leader: event.leader, epoch: event.epoch, isDedicated: event.dedicated_leader });
      }
      [open, leader] = [null, event.leader];
    } else if (event.kind === 'role' && !open) {
      open = { kind: 'election', time: event.time, before: leader, steps: announced, lost: [] };
      announced = [];
      while (all.at(-1)?.kind === 'lost' && event.time - all.at(-1).time < SHORTLY) {
        open.lost.push(all.pop().server);
      }
      all.push(open);
    } else if (event.kind === 'lost' && open) {
      open.lost.push(event.server);
    } else if (event.kind === 'election' && !open && isHandOver(event)) {
      // A leader announces a handover while it still serves.
      announced.push(event);
    } else if (event.kind === 'election') {
      // The server gives the reason for leaving a leader just after it has left it.
      last()?.steps.push(event);
    } else if (event.kind === 'hold') {
      Object.assign(last() ?? {}, { hold: event });
    } else if (event.kind !== 'role') {
      all.push({ ...event });
    }
  }
  return all.reverse();
}

/// When each election ended with a leader.
export const electionTimes = (seen) => chapters(seen).filter((one) => one.kind === 'election' && one.end).map((one) => one.end);

function title(one, isLast) {
  if (!one.end) {
    return t('No leader since {time}', { time: clock(one.time) });
  }
  return isLast
    ? t('Server {leader} leads since {time}', { leader: one.leader, time: clock(one.end) })
    : t('Server {leader} became the leader', { leader: one.leader });
}

/// Who or what ended the time of the leader before.
function cause(one, self) {
  if (one.started) {
    return t('Server {server} started.', { server: self });
  }
  const handOver = one.steps.find(isHandOver);
  if (handOver?.text === HANDS_OVER) {
    return t('Server {server} handed over: {reason}.', { server: self, reason: tell(handOver.values[1]) });
  }
  if (handOver && one.before !== null) {
    return t('Server {server} handed over.', { server: one.before });
  }
  if (one.lost.includes(one.before)) {
    return t('Server {server}, the leader until then, went away.', { server: one.before });
  }
  const left = one.steps.find((step) => /^no longer (leads|follows)/.test(step.text));
  return left ? t('Server {server}: {event}.', { server: self, event: tell(left) }) : '';
}

function others(one) {
  const gone = one.lost.filter((server) => server !== one.before);
  return gone.length ? t('Also away: server {servers}.', { servers: [...new Set(gone)].join(t(', ')) }) : '';
}

function pause(one, self) {
  const time = duration((one.end ?? Date.now()) - one.time);
  if (one.isDedicated) {
    return t('It led after {time}.', { time });
  }
  if (one.started) {
    return one.end ? t('It served clients after {time}.', { time }) : t('It has not served clients for {time}.', { time });
  }
  return one.end
    ? t('Clients of server {server} had to wait for {time}.', { server: self, time })
    : t('Clients of server {server} have been waiting for {time}.', { server: self, time });
}

function connections({ hold }) {
  if (!hold) {
    return '';
  }
  return hold.closed
    ? t('Connections kept: {kept}; closed: {closed}.', hold)
    : t('All of them stayed connected.');
}

const election = (one, self, isLast) => html`
  <li class=${one.end ? 'election' : 'election open'}>
    <time>${clock(one.time)}</time>
    <div>
      <b>${title(one, isLast)}</b>${one.end ? html` <small>${t('epoch')} ${one.epoch}</small>` : ''}
      <p>${sentences([cause(one, self), others(one), pause(one, self), connections(one)])}</p>
      ${one.steps.length ? html`
        <details>
          <summary>${one.steps.some(isHandOver) ? t('Steps') : t('Votes')}</summary>
          <ol>${one.steps.map((step) => html`<li><time>${clock(step.time)}</time> ${tell(step)}</li>`)}</ol>
        </details>` : ''}
    </div>
  </li>`;

const single = (one) => html`
  <li>
    <time>${clock(one.time)}</time>
    <div>${one.kind === 'lost'
      ? t('Server {server} went away.', { server: one.server })
      : t('Server {server} is back.', { server: one.server })}</div>
  </li>`;

/// @param self the server that has seen all this
export function timeline(seen, self) {
  const told = chapters(seen);
  const last = told.find((one) => one.kind === 'election');
  return html`
    <section aria-labelledby="elections">
      <h2 id="elections">${t('Elections')}</h2>
      ${seen.length ? html`
        <p class="hint">${t('As server {server} has seen it since {time}, newest first. The console of another server shows its own view.',
          { server: self, time: clock(seen[0].time) })}</p>
        <ol class="timeline">${repeat(told, (one) => one.time + one.kind + (one.server ?? ''), (one) => (one.kind === 'election' ? election(one, self, one === last) : single(one)))}</ol>` : ''}
    </section>`;
}
