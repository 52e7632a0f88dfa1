// The data of the open znode: text, JSON or bytes.

import { html } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { request } from '../api.js';
import { fromField, toField } from '../escapes.js';
import { t } from '../words.js';
import { bytesOf, download, dump, size } from './content.js';
import { ask } from './dialog.js';
import { differences } from './diff.js';
import { act, actOnce, isSaving, tell } from './failures.js';
import { complaint, isOnOneLine, looksLikeJson, onOneLine, pretty } from './json.js';
import { draw, drafts, load, nameOf, note, say } from './state.js';

const DUMPED_BYTES = 64 << 10;
const LEAST_ROWS = 6;
const MOST_ROWS = 24;
const FORMS = ['text', 'JSON', 'bytes'];

let wish = {}; // the form that the visitor has chosen for the open znode: { path, form }
let compares = false;
const formatted = new WeakMap();
const dumps = new WeakMap();

function dumped(content) {
  if (!dumps.has(content)) {
    dumps.set(content, dump(content.bytes, DUMPED_BYTES));
  }
  return dumps.get(content);
}

function form({ path, content }) {
  const wished = wish.path === path ? wish.form : drafts.get(path)?.form;
  if (content.text === null || wished === 'bytes') {
    return 'bytes';
  }
  if (!formatted.has(content)) {
    formatted.set(content, looksLikeJson(content.text)
      ? isOnOneLine(content.text) ? pretty(content.text) : content.text : null);
  }
  return wished ?? (formatted.get(content) === null ? 'text' : 'JSON');
}

/// What the text field shows of the stored data.
const stored = (znode) => (form(znode) === 'JSON' ? formatted.get(znode.content) : null) ?? znode.content.text;

const conflicts = (znode) => {
  const draft = drafts.get(znode.path);
  return Boolean(draft) && draft.mzxid !== znode.stat.mzxid && !isSaving(znode.path);
};

/// Whether JSON is saved on one line, as it was.
const joins = (znode) => drafts.get(znode.path)?.joins ?? (znode.content.text !== '' && isOnOneLine(znode.content.text));

function write(znode, text) {
  const { stat } = znode;
  const draft = drafts.get(znode.path) ?? { mzxid: stat.mzxid, version: stat.version, joins: joins(znode) };
  if (text === stored(znode) && draft.mzxid === stat.mzxid) {
    drafts.delete(znode.path);
  } else {
    drafts.set(znode.path, { ...draft, text, form: form(znode) });
  }
}

function type(znode, text) {
  const had = drafts.has(znode.path);
  write(znode, text);
  // Only the first key changes more than the text field, which may be large.
  if (had !== drafts.has(znode.path) || note.text) {
    say('');
  }
}

function turn(znode, other) {
  const draft = drafts.get(znode.path);
  wish = { path: znode.path, form: other };
  // The layout belongs to the form, unless the text is no JSON.
  if (draft && other !== 'bytes' && other !== draft.form && complaint(draft.text) === null) {
    const text = other === 'JSON' ? pretty(draft.text) : draft.joins ? onOneLine(draft.text, znode.content.text) : draft.text;
    drafts.set(znode.path, { ...draft, text, form: other });
  }
  draw();
}

export const save = (znode) => actOnce(znode.path, async () => {
  const draft = drafts.get(znode.path);
  if (!draft) {
    return t('Nothing has changed.');
  }
  let { text } = draft;
  if (draft.form === 'JSON') {
    const wrong = complaint(text);
    if (wrong && !await ask({
      title: t('This is not valid JSON'),
      content: () => html`<p class="wrong">${wrong}</p>`,
      action: t('Save it anyway'),
      danger: true,
    })) {
      return null;
    }
    text = !wrong && draft.joins ? onOneLine(text, znode.content.text) : text;
  }
  try {
    const bytes = await bytesOf(text, znode.content);
    const { mzxid, version } = await request('PUT', 'znode', { path: znode.path, version: draft.version, seen: draft.mzxid }, bytes);
    const now = drafts.get(znode.path);
    if (now === draft) {
      drafts.delete(znode.path);
    } else if (now) {
      // What was typed meanwhile is a change of what is saved now.
      drafts.set(znode.path, { ...now, mzxid, version });
    }
    compares = false;
    await load();
    return t('Saved.');
  } catch (e) {
    if (e.failure === 'BAD_VERSION' || e.failure === 'RECREATED') {
      compares = true;
      await load();
    }
    throw e;
  }
});

function discard(znode) {
  drafts.delete(znode.path);
  compares = false;
  say('');
}

/// From now on the text is a change of the present data.
function overwrite(znode) {
  const { mzxid, version } = znode.stat;
  drafts.set(znode.path, { ...drafts.get(znode.path), mzxid, version });
  return save(znode);
}

async function upload(event, znode) {
  const [file] = event.target.files;
  event.target.value = '';
  if (!file) {
    return;
  }
  await act(znode.path, async () => {
    if (file.size > znode.limit) {
      throw new Error(tell('{name} has {size}; a znode holds up to {limit} (jute.maxbuffer).',
        { name: file.name, size: size(file.size), limit: size(znode.limit) }));
    }
    const { version, czxid: seen } = znode.stat;
    const agreed = await ask({
      title: tell('Replace the data of {path}?', znode),
      content: () => html`<p>${tell('{before} are replaced by {name} with {after}.',
        { before: size(znode.stat.data_length), name: file.name, after: size(file.size) })}</p>`,
      action: t('Replace'),
      danger: true,
    });
    if (!agreed) {
      return null;
    }
    await request('PUT', 'znode', { path: znode.path, version, seen }, await file.arrayBuffer());
    await load();
    return t('Saved.');
  });
}

const conflict = (znode) => {
  const draft = drafts.get(znode.path);
  return html`
    <div class="conflict" role="alert">
      <p>${t('Somebody else has changed these data since you began to type. Your text is not saved.')}</p>
      <p class="tools">
        <button type="button" aria-expanded=${String(compares)} @click=${() => { compares = !compares; draw(); }}>${t('Compare')}</button>
        <button type="button" @click=${() => discard(znode)}>${t('Discard my text')}</button>
        ${znode.changes ? html`<button type="button" @click=${() => overwrite(znode)}>${t('Overwrite with my text')}</button>` : ''}
      </p>
      ${compares ? html`
        <p class="hint">${t('− stored now, + your text')}</p>
        ${znode.content.text === null ? html`<p>${t('The stored data are binary.')}</p>` : differences(znode.content.text, draft.text)}` : ''}
    </div>`;
};

const hint = ({ content, stat }, shown) => [
  content.none ? t('no data (null)') : stat.data_length ? size(stat.data_length) : t('empty'),
  content.packed && tell('compressed ({format}); shown and edited unpacked', { format: content.packed === 'gzip' ? 'gzip' : 'zlib' }),
  shown === 'bytes' && stat.data_length > DUMPED_BYTES && tell('only the first {size} are shown', { size: size(DUMPED_BYTES) }),
].filter(Boolean).join(' · ');

const layout = (znode) => html`
  <button type="button" @click=${() => {
    const text = drafts.get(znode.path)?.text ?? stored(znode);
    const wrong = complaint(text);
    if (wrong) {
      say(`${t('This is not valid JSON')}: ${wrong}`, znode.path, true);
    } else {
      write(znode, pretty(text));
      say('');
    }
  }}>${t('Format')}</button>
  ${drafts.has(znode.path) ? html`
    <label><input type="checkbox" .checked=${live(joins(znode))}
      @change=${(event) => drafts.set(znode.path, { ...drafts.get(znode.path), joins: event.target.checked })}>
      ${t('save on one line')}</label>` : ''}`;

function press(event, znode) {
  if ((event.ctrlKey || event.metaKey) && event.key === 's') {
    event.preventDefault();
    if (znode.changes) {
      save(znode);
    }
  }
}

const tab = (znode, name, shown) => html`
  <button type="button" role="tab" aria-selected=${String(name === shown)} ?disabled=${name !== 'bytes' && znode.content.text === null}
    @click=${() => turn(znode, name)}>${t(name)}</button>`;

/// As high as the stored data, within limits. Typing does not change it.
const rows = (text) => Math.min(MOST_ROWS, Math.max(LEAST_ROWS, text.split('\n', MOST_ROWS).length + 1));

export function view(znode) {
  const shown = form(znode);
  const draft = drafts.get(znode.path);
  const edits = znode.changes && shown !== 'bytes';
  const data = shown === 'bytes' ? dumped(znode.content) : stored(znode);
  return html`
    ${conflicts(znode) ? conflict(znode) : ''}
    <div class="tools">
      <span role="tablist" aria-label=${t('data')}>${FORMS.map((name) => tab(znode, name, shown))}</span>
      ${edits && shown === 'JSON' ? layout(znode) : ''}
      <small>${hint(znode, shown)}</small>
    </div>
    <textarea aria-label=${t('data')} spellcheck="false" wrap="off" rows=${rows(data)}
      .value=${live(shown === 'bytes' ? data : toField(draft?.text ?? data))}
      ?readonly=${!edits} @input=${(event) => type(znode, fromField(event.target.value))} @keydown=${(event) => press(event, znode)}></textarea>
    <p class="tools">
      ${znode.changes ? html`
        <button type="button" class="main" title="Ctrl+S" ?disabled=${!draft} @click=${() => save(znode)}>${t('Save')}</button>
        <button type="button" ?disabled=${!draft} @click=${() => discard(znode)}>${t('Discard')}</button>
        <label class="button">${t('Upload …')}<input type="file" class="hidden" @change=${(event) => upload(event, znode)}></label>` : ''}
      <button type="button" @click=${() => download(nameOf(znode.path), [znode.content.bytes])}>${t('Download')}</button>
    </p>`;
}
