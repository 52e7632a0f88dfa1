// A small chart over time. The values above it are the newest ones, or those under the pointer. For the keyboard and
// for screen readers it is a slider that moves through the samples.

import { html, nothing, svg } from '../lib/lit-html.js';
import { guard } from '../lib/directives/guard.js';
import { clock } from '../format.js';
import { language, t } from '../words.js';

/// The coordinates of the lines. They are stretched to the size of the chart.
const WIDTH = 1000;
const HEIGHT = 100;

/// After a longer time without a sample, the server stood still, and the line has a gap.
const GAP_MILLIS = 30_000;

const STEPS = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -12, PageUp: 12, Home: -Infinity, End: Infinity };

/// The uptime of the sample that all charts show; null for the newest.
let cursor = null;

const share = (period, uptime) => Math.min(1, Math.max(0, (uptime - period.from) / (period.to - period.from)));
const percent = (part) => `${(100 * part).toFixed(2)}%`;

function nearest(samples, uptime) {
  const distance = (index) => Math.abs(samples[index].uptime_millis - uptime);
  return samples.reduce((best, _, index) => (distance(index) < distance(best) ? index : best), 0);
}

const shownIndex = ({ samples }) => (cursor === null ? samples.length - 1 : nearest(samples, cursor));

/// The next round number that is not below `value`, and whose half is round, too.
function roundUp(value, base) {
  const unit = base ** Math.floor(Math.log(value) / Math.log(base));
  const power = 10 ** Math.floor(Math.log10(value / unit));
  const round = [1, 2, 4, 6, 8, 10].map((digit) => digit * power).find((one) => one >= value / unit) ?? base;
  return unit * (round >= 1000 ? base : round);
}

const values = (period, key) => period.samples.map((sample) => sample[key]).filter((value) => value !== null);

/// The runs of points without a gap.
function runs(period, key, top) {
  const all = [];
  let before = null;
  for (const sample of period.samples) {
    if (sample[key] !== null) {
      if (!before || sample.uptime_millis - before.uptime_millis > GAP_MILLIS) {
        all.push([]);
      }
      all.at(-1).push([(WIDTH * share(period, sample.uptime_millis)).toFixed(1), (HEIGHT * (1 - sample[key] / top)).toFixed(1)]);
    }
    before = sample[key] === null ? null : sample;
  }
  return all;
}

function line(period, { key, type }, top) {
  const all = runs(period, key, top);
  const path = (some, close) => some.map((points) => `M${points.join('L')}${close(points)}`).join('');
  return svg`
    <g class=${type}>
      ${type === 'first' ? svg`<path class="area" d=${path(all, (points) => `V${HEIGHT}H${points[0][0]}Z`)}></path>` : nothing}
      <path d=${path(all, () => '')}></path>
      <path class="dots" d=${path(all.filter((points) => points.length === 1), () => 'h.01')}></path>
    </g>`;
}

/// A move of the pointer draws the page, but changes nothing that depends only on the period.
const once = (period, make) => guard([period, language()], make);

const backdrop = (period, series, top) => svg`
  ${period.outages.map(({ from, to }) => svg`
    <rect class="outage" x=${percent(share(period, from))} width=${percent(share(period, to) - share(period, from))} height="100%"></rect>`)}
  ${['0', '50%', '100%'].map((y) => svg`<line class="grid" x2="100%" y1=${y} y2=${y}></line>`)}
  <svg viewBox="0 0 ${WIDTH} ${HEIGHT}" preserveAspectRatio="none">${series.toReversed().map((one) => line(period, one, top))}</svg>
  ${period.elections.map((uptime) => svg`
    <svg class="mark" x=${percent(share(period, uptime))}><line y2="100%"></line><path d="M-4 -7h8l-4 7z"></path></svg>`)}`;

const labels = (texts) => texts.map((text) => html`<span>${text}</span>`);

function plot(period, { series, unit }, shown) {
  const most = Math.max(...series.map(({ key }) => Math.max(...values(period, key))));
  const top = roundUp(Math.max(unit.least, most), unit.base);
  return html`
    <div class="scale" aria-hidden="true">${once(period, () => labels(most >= 0 ? [unit.short(top), unit.short(top / 2), 0] : []))}</div>
    <svg aria-hidden="true">
      ${once(period, () => backdrop(period, series, top))}
      ${cursor === null ? nothing : svg`
        <svg class="cursor" x=${percent(share(period, shown.uptime_millis))}>
          <line y2="100%"></line>
          ${series.filter(({ key }) => shown[key] !== null).map(({ key, type }) => svg`
            <circle class=${type} cy=${percent(1 - shown[key] / top)} r="3.5"></circle>`)}
        </svg>`}
    </svg>
    <div class="times" aria-hidden="true">
      ${once(period, () => labels([period.from, (period.from + period.to) / 2, period.to].map(period.label)))}
    </div>`;
}

/// The time of a sample, and what happened then.
function moment(period, index) {
  const { uptime_millis: uptime, serving } = period.samples[index];
  const near = (period.to - period.from) / 150;
  const since = Math.min(uptime - near, period.samples[index - 1]?.uptime_millis ?? period.from - 1);
  const isElection = period.elections.some((one) => one > since && one <= uptime + near);
  return [clock(period.startedAt + uptime), isElection ? t('election') : '', serving || isElection ? '' : t('not serving')].filter(Boolean).join(' · ');
}

/// What a look at the chart would tell.
function summary(period, { series, unit }) {
  const ranges = series.map((one) => [one, values(period, one.key)]).filter(([, all]) => all.length).map(([{ name }, all]) =>
    t('{name}: from {least} to {most}.', { name, least: unit.long(Math.min(...all)), most: unit.long(Math.max(...all)) }));
  return [...ranges, period.elections.length ? t('Elections: {count}.', { count: period.elections.length }) : ''].join(' ');
}

function moveTo(uptime, draw) {
  if (uptime !== cursor) {
    cursor = uptime;
    draw();
  }
}

function point(event, period, draw) {
  const { left, width } = event.currentTarget.querySelector('svg').getBoundingClientRect();
  const uptime = period.from + ((event.clientX - left) / width) * (period.to - period.from);
  moveTo(period.samples[nearest(period.samples, uptime)].uptime_millis, draw);
}

function step(event, period, draw) {
  if (event.key in STEPS && !event.altKey && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    const index = Math.min(period.samples.length - 1, Math.max(0, shownIndex(period) + STEPS[event.key]));
    moveTo(period.samples[index].uptime_millis, draw);
  } else if (event.key === 'Escape') {
    moveTo(null, draw);
  }
}

function leave(event, draw) {
  if (!event.relatedTarget?.matches('.plot')) {
    // A chart also loses the focus while a drawing removes it.
    queueMicrotask(() => moveTo(null, draw));
  }
}

/// For when the charts leave the page, and get no event of the pointer.
export function forgetCursor() {
  cursor = null;
}

/// @param period samples (at least one), from, to, elections and outages, all in uptimes; startedAt; label(uptime)
/// @param content id, title, note, unit, and series, each with key, name and type (a class)
export function chart(period, content, draw) {
  const { id, title, note, series, unit } = content;
  const index = shownIndex(period);
  const shown = period.samples[index];
  const when = moment(period, index);
  const spoken = series.map(({ key, name }) => `${name} ${shown[key] === null ? t('none') : unit.long(shown[key])}`);
  // The focus holds the cursor, or a screen reader would read out each new sample. A finger leaves it in place, too.
  return html`
    <div class="chart" id="chart-${id}">
      <div class="head">
        <h3 id="title-${id}">${title}</h3>
        <small class=${cursor === null ? '' : 'moment'}>${cursor === null ? note : when}</small>
      </div>
      <dl>${series.map(({ key, name, type }) => html`
        <div class=${type}><dt>${name}</dt><dd>${shown[key] === null ? '–' : unit.long(shown[key])}</dd></div>`)}
      </dl>
      <div class="plot" role="slider" tabindex="0" aria-labelledby="title-${id}" aria-describedby="summary-${id}"
        aria-valuemin="0" aria-valuemax=${period.samples.length - 1} aria-valuenow=${index}
        aria-valuetext="${when}: ${spoken.join(t(', '))}"
        @pointerdown=${(event) => point(event, period, draw)}
        @pointermove=${(event) => point(event, period, draw)}
        @pointerleave=${(event) => event.pointerType === 'touch' || moveTo(null, draw)}
        @pointercancel=${() => moveTo(null, draw)}
        @focus=${() => moveTo(shown.uptime_millis, draw)}
        @blur=${(event) => leave(event, draw)}
        @keydown=${(event) => step(event, period, draw)}>${plot(period, content, shown)}</div>
      <p hidden id="summary-${id}">${once(period, () => summary(period, content))}</p>
    </div>`;
}
