// The charts of the last hour, for the ensemble or for one server.

import { html } from '../lib/lit-html.js';
import { electionTimes } from '../elections.js';
import { clock, duration, latency, number, size, timeOfDay } from '../format.js';
import { problemNotes, reason } from '../peers.js';
import { ensemble, serversNamed } from '../status.js';
import { t } from '../words.js';
import { chart } from './chart.js';
import { merge } from './merge.js';
import { HOUR, lastHour, peerHours } from './samples.js';

const MINUTE = 60_000;
const RECENT = 5 * MINUTE;

const compact = (value) => number(value, { notation: 'compact', maximumSignificantDigits: 3 });
const micros = (value) => latency(value / 1e6);

/// `least` is the lowest top of a scale; `short` is for the scale, `long` for values.
const COUNT = { base: 1000, least: 2, short: compact, long: number };
const RATE = { ...COUNT, long: (value) => t('{count}/s', { count: number(value, { maximumFractionDigits: value < 10 ? 1 : 0 }) }) };
const MICROS = { base: 1000, least: 1000, short: micros, long: micros };
const BYTES = { base: 1024, least: 1024, short: size, long: size };

/// They apply to the first series of their chart, and have its colour.
const LIMITS = new Set(['limit_bytes', 'low_disk_bytes']);

let longest = HOUR;

/// The id of the server that the visitor has chosen; empty for all.
let chosen = '';

/// @param all keys of a sample, with their names; a name may be false
const series = (all) => Object.entries(all).filter(([, name]) => name)
  .map(([key, name], i) => ({ key, name, type: LIMITS.has(key) ? 'limit' : ['first', 'second', 'third'][i] }));

function disk({ log_disk_bytes: log, snapshot_disk_bytes: snapshots, separate_log_directory: isSeparate }, isMerged) {
  const sizes = [...new Set([log, snapshots])].filter(Boolean).map(size);
  const total = sizes.length ? t('of {size}', { size: sizes.join(' / ') }) : '';
  return {
    id: 'disk', title: t('Disk'), note: isMerged ? t('fullest server') : total, unit: BYTES,
    series: series(isSeparate
      ? { free_log_bytes: t('free for the log'), free_snapshot_bytes: t('free for snapshots') }
      : { free_log_bytes: t('free'), low_disk_bytes: t('warning below') }),
  };
}

/// @param hours those of the servers that the charts are about
function contents(known, hours) {
  const { samples, max_heap_bytes: heap } = known;
  const isMerged = hours.length > 1;
  const isOneOfMany = !isMerged && !ensemble().standalone;
  // Txns also cover the servers without samples.
  const txns = hours.some((hour) => !hour.samples.length) && t('all writes');
  return [
    {
      id: 'requests', title: t('Requests'), note: isMerged ? t('sum of the servers') : '', unit: RATE,
      series: series(isOneOfMany
        ? { reads_per_second: t('reads here'), writes_per_second: t('writes here'), txns_per_second: t('all writes') }
        : { reads_per_second: t('reads'), writes_per_second: t('writes'), txns_per_second: txns }),
    },
    {
      id: 'latency', title: t('Latency'), note: isMerged ? t('99th percentile, slowest server') : t('99th percentile'), unit: MICROS,
      series: series({ read_p99_micros: t('reads'), write_p99_micros: t('writes') }),
    },
    { id: 'znodes', title: t('Znodes'), note: '', unit: COUNT, series: series({ znodes: t('total'), ephemerals: t('ephemerals') }) },
    {
      id: 'sessions', title: t('Sessions'), note: '', unit: COUNT,
      series: series({ sessions: t('total'), connections: isOneOfMany ? t('connections here') : t('connections') }),
    },
    {
      id: 'heap', title: t('Heap'), note: isMerged ? t('fullest server') : t('of {size}', { size: size(heap) }), unit: BYTES,
      series: series({
        data_bytes: t('data'), limit_bytes: samples.some((one) => one.limit_bytes !== null) && t('limit for data'), heap_bytes: t('used heap'),
      }),
    },
    disk(known, isMerged),
  ];
}

/// The server keeps a limited number of events. For the time before the oldest, a new epoch shows an election.
function elections(samples, events, startedAt) {
  const oldest = (events[0]?.time ?? Infinity) - startedAt;
  const earlier = samples.filter((one, i) => i > 0 && one.uptime_millis < oldest && one.epoch !== samples[i - 1].epoch);
  return [...earlier.map((one) => one.uptime_millis), ...electionTimes(events).map((time) => time - startedAt)];
}

/// The times in which the server did not serve.
function outages(samples) {
  const all = [];
  samples.forEach((one, i) => {
    if (!one.serving) {
      if (i === 0 || samples[i - 1].serving) {
        all.push({ from: one.uptime_millis });
      }
      all.at(-1).to = (samples[i + 1] ?? one).uptime_millis;
    }
  });
  return all;
}

/// When a server started, by the clock of this server, which the events have, too.
function startOf({ origin }) {
  const own = lastHour.value;
  return own.time - own.uptime_millis + origin - own.origin;
}

function periodOf(known, events) {
  const { samples } = known;
  const startedAt = startOf(known);
  const newest = samples.at(-1).uptime_millis;
  // After a start, the samples fill the charts.
  const span = Math.min(longest, Math.max(MINUTE, newest));
  const from = Math.max(0, newest - span);
  const shown = samples.filter((one) => one.uptime_millis >= from);
  return {
    samples: shown,
    from,
    to: from + span,
    startedAt,
    elections: ensemble().standalone ? [] : elections(shown, events, startedAt).filter((one) => one >= from),
    outages: outages(shown),
    label: (moment) => timeOfDay(startedAt + moment, span <= RECENT),
  };
}

let drawn = { inputs: [] };

/// The same object until there is something new, so that the charts keep their lines.
function current(hours, events) {
  const inputs = [hours.length, ...hours, events, longest];
  if (inputs.some((input, i) => input !== drawn.inputs[i])) {
    const sampled = hours.filter((hour) => hour.samples.length);
    const known = sampled.length > 1 ? merge(sampled) : sampled[0];
    drawn = { inputs, known, period: known && periodOf(known, events) };
  }
  return drawn;
}

function choose(span, draw) {
  longest = span;
  draw();
}

const choice = (draw) => html`
  <div class="spans" role="group" aria-label=${t('Period')}>
    ${[RECENT, HOUR].map((span) => html`
      <button aria-pressed=${span === longest} @click=${() => choose(span, draw)}>${duration(span)}</button>`)}
  </div>`;

const legend = (period) => html`
  <p class="legend">
    ${period.from === 0 ? html`<span>${t('since the start at {time}', { time: clock(period.startedAt) })}</span>` : ''}
    ${period.elections.length ? html`<span class="marks">${t('election')}</span>` : ''}
    ${period.outages.length ? html`<span class="outages">${t('not serving')}</span>` : ''}
  </p>`;

const serverChoice = (draw) => html`
  <select aria-label=${t('Charts of')} @change=${(event) => { chosen = event.target.value; draw(); }}>
    <option value="" .selected=${!chosen}>${t('all servers')}</option>
    ${ensemble().servers.map((server) => html`
      <option value=${server.id} .selected=${String(server.id) === chosen}>${serversNamed([server])}</option>`)}
  </select>`;

const idOf = (hour) => hour.id ?? ensemble().self;

function chosenHours() {
  const all = [lastHour.value, ...peerHours()];
  const one = all.filter((hour) => String(idOf(hour)) === chosen);
  // The server may have left the ensemble.
  chosen = one.length ? chosen : '';
  return one.length ? one : all;
}

/// A restart loses the samples of a server, so the sums before it are too low.
const restarts = (hours, period) => hours.filter((hour) => startOf(hour) > period.startedAt + period.from + MINUTE).map((hour) => html`
  <p class="missing">${t('The samples of server {server} begin with its start at {time}.', { server: idOf(hour), time: timeOfDay(startOf(hour)) })}</p>`);

const gap = (servers, problem) => [t('Samples of {servers} are missing.', { servers: serversNamed(servers) }), reason(problem, 'hour')];

/// @param events those of the elections
export function trends(events, draw) {
  const hours = chosenHours();
  const { known, period } = lastHour.value.time && ensemble().version ? current(hours, events) : {};
  return html`
    <section class="trends" aria-labelledby="trends">
      <div class="heading">
        <h2 id="trends">${t('The last hour')}</h2>
        ${ensemble().servers.length > 1 ? serverChoice(draw) : ''}
        ${period ? legend(period) : ''}
        ${period?.to > RECENT ? choice(draw) : ''}
      </div>
      ${period ? html`
        <div class="charts">${contents(known, hours).map((content) => chart(period, content, draw))}</div>
        ${restarts(hours, period)}` : ''}
      ${period || hours[0].problem ? '' : html`<p class="hint">${t('Waiting for the first sample.')}</p>`}
      ${problemNotes(hours, gap)}
    </section>`;
}
