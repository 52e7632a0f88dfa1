// Latencies by operation, from the histograms for Prometheus, and the busiest paths.

import { html, svg } from './lib/lit-html.js';
import { command, metrics } from './api.js';
import { latency, number } from './format.js';
import { refreshAll, source } from './live.js';
import { link } from './names.js';
import { table } from './table.js';
import { t } from './words.js';

const BUCKET = /^quorate_request_seconds_bucket\{operation="([^"]+)",le="([^"]+)"\} ([\d.e+]+)/i;
const WIDTH = 12;
const HEIGHT = 32;

const OPERATIONS = {
  get_data: 'read data',
  exists: 'check whether a znode exists',
  get_children: 'list children',
  get_children2: 'list children',
  get_acl: 'read an ACL',
  create: 'create a znode',
  create2: 'create a znode',
  create_container: 'create a znode',
  create_ttl: 'create a znode',
  delete: 'delete a znode',
  set_data: 'write data',
  set_acl: 'write an ACL',
  multi: 'several writes at once',
  multi_read: 'several reads at once',
  check: 'check a version',
  sync: 'wait for all earlier writes',
  ping: 'keep the session alive',
  add_watch: 'watch a znode',
  auth: 'authenticate',
  create_session: 'open a session',
  close_session: 'close a session',
};

/// Operations that wait for the disks of a majority.
const WRITES = new Set([
  'create', 'create2', 'create_container', 'create_ttl', 'delete', 'set_data', 'set_acl', 'multi', 'sync', 'create_session',
  'close_session', 'reconfig',
]);

/// What 99 % of the requests stay below on a healthy server, in seconds.
const USUAL_READ = 0.01;
const USUAL_WRITE = 0.1;

/// Of fewer requests, one slow one says nothing.
const ENOUGH = 100;

const MOST_PATHS = 10;

function parse(text) {
  const found = new Map();
  for (const line of text.split('\n')) {
    const [, operation, end, count] = BUCKET.exec(line) ?? [];
    if (operation) {
      const buckets = found.get(operation) ?? found.set(operation, []).get(operation);
      buckets.push({ end: end === '+Inf' ? Infinity : Number(end), upTo: Number(count) });
    }
  }
  return [...found]
    .map(([operation, buckets]) => ({ operation, buckets, count: buckets.at(-1).upTo }))
    .filter((one) => one.count > 0)
    .sort((a, b) => b.count - a.count);
}

const operations = source(async () => parse(await metrics()), []);
const hot = source(() => command('hot_paths'), { reads: [], writes: [] });

const bound = ({ buckets, count }, share) => buckets.find((bucket) => bucket.upTo >= share * count).end;

function within(one, share) {
  const end = bound(one, share);
  return end === Infinity ? `> ${latency(one.buckets.at(-2).end)}` : `≤ ${latency(end)}`;
}

function verdict(one) {
  if (one.count < ENOUGH) {
    return '';
  }
  const isSlow = bound(one, 0.99) > (WRITES.has(one.operation) ? USUAL_WRITE : USUAL_READ);
  return isSlow ? html`<b class="slow">${t('slow')}</b>` : html`<span class="good">${t('normal')}</span>`;
}

/// Only the part with requests, so that the bars can be told apart.
function histogram({ buckets, count }) {
  const each = buckets.map((bucket, i) => ({ end: bucket.end, from: i ? buckets[i - 1].end : 0, some: bucket.upTo - (i ? buckets[i - 1].upTo : 0) }));
  const shown = each.slice(each.findIndex((bar) => bar.some), each.findLastIndex((bar) => bar.some) + 1);
  const most = Math.max(...shown.map((bar) => bar.some));
  const range = (bar) => (bar.end === Infinity ? `> ${latency(bar.from)}` : `${latency(bar.from)} – ${latency(bar.end)}`);
  return html`
    <svg class="histogram" viewBox="0 0 ${WIDTH * shown.length} ${HEIGHT}" role="img"
      aria-label=${t('from {shortest} to {longest}', { shortest: latency(shown[0].from), longest: range(shown.at(-1)) })}>
      ${shown.map((bar, i) => svg`
        <rect x=${i * WIDTH} width=${WIDTH - 2} y=${HEIGHT - (bar.some / most) * HEIGHT} height=${(bar.some / most) * HEIGHT}>
          <title>${range(bar)}: ${number(bar.some)} / ${number(count)}</title></rect>`)}
    </svg>
    <small class="line">${latency(shown[0].from)} – ${range(shown.at(-1)).split(' – ').at(-1)}</small>`;
}

const columns = () => [
  {
    title: t('operation'),
    cell: (one) => (OPERATIONS[one.operation]
      ? html`${t(OPERATIONS[one.operation])} <small><code>${one.operation}</code></small>` : html`<code>${one.operation}</code>`),
  },
  { title: t('requests'), type: 'number', cell: (one) => number(one.count) },
  { title: t('half of them'), type: 'number', cell: (one) => within(one, 0.5) },
  { title: t('99 % of them'), type: 'number', cell: (one) => within(one, 0.99) },
  { title: '', cell: verdict },
  { title: t('distribution'), cell: histogram },
];

const most = (title, paths) => (paths.length ? table([
  { title, cell: (one) => link(one.path) },
  { title: t('per second'), type: 'number', cell: (one) => number(one.per_second, { maximumSignificantDigits: 2 }) },
], paths.slice(0, MOST_PATHS), (one) => one.path, { label: title }) : '');

// There may be busy paths without local requests: they include writes of other servers.
const view = () => html`
  <section aria-labelledby="times">
    <h2 id="times">${t('Time from request to reply')}</h2>
    <p class="hint">${t('Requests of the clients of this server since its start. Normal: 99 % of the reads within 10 ms, 99 % of the writes within 100 ms. Writes wait for the disks of a majority of servers.')}</p>
    ${operations.value.length
      ? table(columns(), operations.value, (one) => one.operation, { label: t('Latencies') })
      : html`<p>${t('No requests yet.')}</p>`}
  </section>
  <section aria-labelledby="busy">
    <h2 id="busy">${t('Busy paths')}</h2>
    <p class="hint">${t('Requests per second in the last one or two minutes. Reads are those of the clients of this server, writes those of the whole ensemble.')}</p>
    ${hot.value.reads.length || hot.value.writes.length
      ? html`<div class="hot">${most(t('most reads'), hot.value.reads)}${most(t('most writes'), hot.value.writes)}</div>`
      : html`<p>${t('No busy paths.')}</p>`}
  </section>`;

export const latencies = { refresh: () => refreshAll(operations, hot), view };
