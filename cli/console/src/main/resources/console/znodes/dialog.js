// Questions and forms in front of the page.

import { html } from '../lib/lit-html.js';
import { get, request } from '../api.js';
import { t } from '../words.js';
import { draw } from './state.js';
import { explain, tell } from './failures.js';

const PROGRESS_MILLIS = 300;

let shown = null;

/// Shows a form. `submit` gets its values; if it throws, the form stays open and shows the reason.
///
/// The server cannot take a request back, so the form cannot be closed while `submit` runs.
///
/// @param form title, content (a function), action (the text of the button, or a function), danger
/// @returns what `submit` returns; undefined if the visitor cancels
export function ask(form, submit = async () => true) {
  return new Promise((resolve) => {
    shown?.resolve();
    shown = { ...form, submit, resolve, failure: '', busy: false, before: document.activeElement };
    draw();
    const dialog = document.querySelector('dialog.question');
    dialog.showModal();
    const first = dialog.querySelector('[autofocus]') ?? dialog.querySelector('input, textarea, button');
    first.focus();
    if (first.type === 'text') {
      first.setSelectionRange(first.value.length, first.value.length);
    }
  });
}

/// Like `request`, for the `submit` of a form. The form shows how many znodes are done meanwhile.
export async function requestWithProgress(method, name, parameters, body) {
  const asked = shown;
  const id = crypto.getRandomValues(new Uint32Array(4)).join('-');
  let isRunning = true;
  const poll = async () => {
    // A failure here says nothing about the request itself.
    const progress = isRunning && await get('progress', { id }).catch(() => ({}));
    if (isRunning) {
      asked.progress = progress.total ? progress : asked.progress;
      draw();
      setTimeout(poll, PROGRESS_MILLIS);
    }
  };
  setTimeout(poll, PROGRESS_MILLIS);
  try {
    return await request(method, name, { ...parameters, progress: id }, body);
  } finally {
    isRunning = false;
    asked.progress = null;
  }
}

function close(value) {
  const { resolve, before } = shown;
  document.querySelector('dialog.question')?.close();
  shown = null;
  draw();
  resolve(value);
  // Its element may have gone meanwhile.
  (before?.isConnected ? before : document.querySelector('.tree [tabindex="0"]'))?.focus();
}

function cancel(event) {
  event.preventDefault();
  if (!shown.busy) {
    close();
  }
}

// Browsers close a dialog at the second Escape, whatever the page says.
const reopen = ({ target }) => shown?.busy && target.isConnected && !target.open && target.showModal();

async function send(event) {
  event.preventDefault();
  const asked = shown;
  if (asked.busy) {
    return;
  }
  Object.assign(asked, { busy: true, failure: '' });
  draw();
  try {
    const value = await asked.submit(new FormData(event.target));
    if (asked === shown) {
      close(value);
    }
  } catch (e) {
    Object.assign(asked, { busy: false, failure: explain(e) });
    draw();
  }
}

const bar = ({ count, total }) => html`
  <label>${tell('{count} of {total} znodes are done.', { count: count.toLocaleString(), total: total.toLocaleString() })}
    <progress max=${total} value=${count}></progress></label>`;

export const dialog = () => (shown ? html`
  <dialog class="question" aria-labelledby="question" @cancel=${cancel} @close=${reopen}>
    <form @submit=${send}>
      <h2 id="question">${shown.title}</h2>
      ${shown.content()}
      ${shown.failure ? html`<p class="wrong" role="alert">${shown.failure}</p>` : ''}
      ${shown.busy ? html`<p class="hint" role="status">${t('The server is working on it. This cannot be cancelled.')}</p>` : ''}
      ${shown.progress ? bar(shown.progress) : ''}
      <p class="tools">
        <button class=${shown.danger ? 'danger' : 'main'} ?disabled=${shown.busy}>${typeof shown.action === 'function' ? shown.action() : shown.action}</button>
        <button type="button" ?autofocus=${shown.danger} ?disabled=${shown.busy} @click=${cancel}>${t('Cancel')}</button>
      </p>
    </form>
  </dialog>` : '');
