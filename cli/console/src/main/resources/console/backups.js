// The snapshots and log files of the server, and how to back them up.

import { html } from './lib/lit-html.js';
import { get, snapshot } from './api.js';
import { explain } from './failures.js';
import { clock, duration, number, size } from './format.js';
import { refreshAll, source } from './live.js';
import { ensemble } from './status.js';
import { table } from './table.js';
import { t, tell } from './words.js';

const files = source(() => get('backups'), { files: [], directories: [] });

let fetching = false;
let outcome = () => '';
let wrong = false;
let copied = () => '';

function save({ name, content }) {
  const link = Object.assign(document.createElement('a'), { href: URL.createObjectURL(content), download: name });
  link.click();
  // The browser has started the download by then.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  return () => t('Downloaded: {name}, {size}', { name, size: size(content.size) });
}

function refusal(error) {
  const [, millis] = /(\d+) ms/.exec(error.message) ?? [];
  return error.status === 429 && millis
    ? t('The server writes one snapshot in {time} (admin.rateLimiterIntervalInMS). Try again later.', { time: duration(Number(millis)) })
    : explain(error);
}

async function download(draw) {
  [fetching, wrong, outcome] = [true, false, () => t('The server is writing the snapshot …')];
  draw();
  try {
    outcome = save(await snapshot());
    await files.refresh();
  } catch (e) {
    [wrong, outcome] = [true, () => refusal(e)];
  }
  fetching = false;
  draw();
}

async function copy(event, draw) {
  try {
    await navigator.clipboard.writeText(files.value.command);
    copied = () => t('Copied.');
  } catch {
    // Browsers give the clipboard only to pages from this machine or over TLS.
    getSelection().selectAllChildren(event.target.previousElementSibling);
    copied = () => t('Selected. Copy it with the keyboard.');
  }
  draw();
}

const taking = (draw) => (files.value.may_take === false
  ? html`<p>${t('Snapshots are disabled by admin.snapshot.enabled=false.')}</p>`
  : html`
    <p class="hint">${t('One file with all committed data. Any server can restore it.')}</p>
    <p class="command"><button class="download" ?disabled=${fetching} @click=${() => download(draw)}>${t('Download a snapshot')}</button>
    <span role="status" class=${wrong ? 'wrong' : 'hint'}>${outcome()}</span></p>`);

const following = (draw) => (files.value.command ? html`
    <p class="hint">${t('Each run copies only new changes. DIR is the directory of the backup.')}</p>
    <p class="command"><code>${files.value.command}</code>
      <button @click=${(event) => copy(event, draw)}>${t('Copy')}</button> <span role="status">${copied()}</span></p>`
  : html`<p>${t('Use snapshots to back up a standalone server.')}</p>`);

const columns = () => [
  { title: t('file'), cell: (file) => html`<code>${file.name}</code>` },
  { title: t('type'), cell: (file) => t(file.kind) },
  { title: t('from zxid'), cell: (file) => html`<code>${file.zxid}</code>` },
  { title: t('changed'), cell: (file) => clock(file.time) },
  { title: t('size'), type: 'number', cell: (file) => size(file.bytes) },
];

function lastBackup({ last_backup: taken, time }) {
  const { conditions = [], servers, self } = ensemble();
  if (!taken) {
    return html`<p>${servers.some((server) => server.id === self && !server.votes)
      ? t('An observer does not know the time of the last backup. Use the console of a voting server.')
      : t('No backup is known. Only quorate backup and downloaded snapshots count.')}</p>`;
  }
  const overdue = conditions.find((one) => one.kind === 'backup_old');
  return html`
    <p class=${overdue ? 'slow' : ''}><b>${t('{time}, {age} ago', { time: clock(taken), age: duration(Math.max(0, time - taken)) })}</b>
      ${overdue ? html`<span class="line">${tell(overdue.templates.advice)}</span>` : ''}</p>`;
}

const view = (draw) => html`
  <section aria-labelledby="last">
    <h2 id="last">${t('Last backup')}</h2>
    ${files.value.time ? lastBackup(files.value) : ''}
  </section>
  <section aria-labelledby="full">
    <h2 id="full">${t('Full copy')}</h2>
    ${taking(draw)}
  </section>
  <section aria-labelledby="continuous">
    <h2 id="continuous">${t('Continuous backup')}</h2>
    ${following(draw)}
  </section>
  <section aria-labelledby="files">
    <h2 id="files">${t('Files on this server')}</h2>
    <p class="hint">${files.value.directories.map((directory) => html`<code>${directory}</code> `)}
      ${files.value.count ? t('{count} files, {size}', { count: number(files.value.count), size: size(files.value.bytes) }) : ''}
      ${files.value.count > files.value.files.length ? t('The newest {count} are shown.', { count: files.value.files.length }) : ''}</p>
    ${table(columns(), files.value.files, (file) => file.name, { label: t('Files on this server') })}
  </section>`;

export const backups = { refresh: () => refreshAll(files), view };
