// Who may do what with the open znode.

import { html } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { request, signedInAs } from '../api.js';
import { fromField, toLine } from '../escapes.js';
import { t } from '../words.js';
import { ask } from './dialog.js';
import { actOnce, isSaving, omissions, tell } from './failures.js';
import { aclDrafts, draw, load, say } from './state.js';

const PERMISSIONS = { r: 'read', w: 'write', c: 'create', d: 'delete', a: 'admin' };
const SCHEMES = ['world', 'auth', 'digest', 'ip', 'sasl', 'x509'];
const EXAMPLES = { ip: '10.0.0.0/8', digest: 'user:hash', sasl: 'user', x509: 'CN=name' };

function parse(line) {
  const [first, last] = [line.indexOf(':'), line.lastIndexOf(':')];
  return { scheme: line.slice(0, first), id: line.slice(first + 1, last), letters: line.slice(last + 1) };
}

const rowsOf = (znode) => aclDrafts.get(znode.path)?.rows ?? znode.acl.map(parse);

function write(znode, rows) {
  const { aversion, czxid } = aclDrafts.get(znode.path) ?? znode.stat;
  aclDrafts.set(znode.path, { below: false, ...aclDrafts.get(znode.path), aversion, czxid, rows });
  draw();
}

const set = (znode, at, changes) =>
  write(znode, rowsOf(znode).map((row, i) => (i === at ? { ...row, ...changes } : row)));

const turnScheme = (znode, at, scheme) =>
  set(znode, at, { scheme, id: scheme === 'world' ? 'anyone' : '' });

function add(znode) {
  const mine = signedInAs() ? { scheme: 'auth', id: '', letters: 'cdrwa' } : { scheme: 'world', id: 'anyone', letters: 'r' };
  write(znode, [...rowsOf(znode), mine]);
}

async function hash(znode, at) {
  const id = await ask({
    title: t('User and password'),
    content: () => html`
      <p class="hint">${t('The ACL contains a hash of the password.')}</p>
      <label>${t('user')}<input name="user" required pattern="[^:]+" autocomplete="off"></label>
      <label>${t('password')}<input name="password" type="password" required autocomplete="new-password"></label>`,
    action: t('Use'),
  }, async (form) => (await request('POST', 'digest', {}, `${form.get('user')}:${form.get('password')}`)).id);
  if (id) {
    set(znode, at, { id });
  }
}

function discard(znode) {
  aclDrafts.delete(znode.path);
  say('');
}

const save = (znode) => actOnce(znode.path, async () => {
  const { path } = znode;
  const { rows, aversion, czxid, below } = aclDrafts.get(path);
  if (!rows.length) {
    throw new Error(t('An ACL needs at least one entry.'));
  }
  const entries = JSON.stringify(rows.map(({ scheme, id, letters }) => `${scheme}:${id}:${letters}`));
  const put = (sure) => request('PUT', 'acl', { path, version: aversion, seen: czxid, below, sure, partial: true }, entries);
  let done;
  try {
    done = await put(false);
  } catch (e) {
    if (e.failure !== 'LOCKS_OUT') {
      throw e;
    }
    done = await ask({
      title: t('Lock yourself out?'),
      content: () => html`<p>${tell('With this ACL you can no longer read {path} or change its ACL. Only a user whom it allows, or the superuser, can undo this.', znode)}</p>`,
      action: t('Save it anyway'),
      danger: true,
    }, () => put(true));
  }
  if (!done) {
    return null;
  }
  aclDrafts.delete(path);
  await load();
  if (done.omitted) {
    throw new Error(tell('The ACL of {count} znodes is saved.', done) + omissions([done]));
  }
  return done.count > 1 ? tell('The ACL of {count} znodes is saved.', done) : t('Saved.');
});

const row = (znode, { scheme, id, letters }, at) => html`
  <tr>
    <td><select aria-label=${t('scheme')} ?disabled=${!znode.changes}
      @change=${(event) => turnScheme(znode, at, event.target.value)}>
      ${[...new Set([...SCHEMES, scheme])].map((one) => html`<option .selected=${live(one === scheme)}>${one}</option>`)}</select></td>
    <td class="id">${scheme === 'world' ? html`<span class="hint">${t('everybody')}</span>`
      : scheme === 'auth' ? html`<span class="hint">${signedInAs() || t('sign in first')}</span>` : html`
      <input aria-label=${t('id')} spellcheck="false" placeholder=${EXAMPLES[scheme] ?? ''} .value=${live(toLine(id))} ?readonly=${!znode.changes}
        @input=${(event) => set(znode, at, { id: fromField(event.target.value) })}>
      ${scheme === 'digest' && znode.changes
        ? html`<button type="button" @click=${() => hash(znode, at)}>${t('Password …')}</button>` : ''}`}</td>
    ${Object.entries(PERMISSIONS).map(([letter, word]) => html`
      <td><label><input type="checkbox" .checked=${live(letters.includes(letter))} ?disabled=${!znode.changes}
        @change=${(event) => set(znode, at, {
          letters: event.target.checked ? letters + letter : letters.replace(letter, '') })}>${t(word)}</label></td>`)}
    ${znode.changes ? html`<td><button type="button" aria-label=${t('Remove')} title=${t('Remove')}
      @click=${() => write(znode, rowsOf(znode).filter((_, i) => i !== at))}>✕</button></td>` : ''}
  </tr>`;

export function view(znode) {
  const draft = aclDrafts.get(znode.path);
  if (!znode.acl) {
    return html`<p class="hint">${t('This ACL is only shown to users whom it allows to read the znode.')}</p>`;
  }
  return html`
    ${draft && (draft.aversion !== znode.stat.aversion || draft.czxid !== znode.stat.czxid) && !isSaving(znode.path) ? html`
      <p class="conflict" role="alert">${t('Somebody else has changed this ACL since you began:')}
        <code>${znode.acl.join(', ')}</code>
        <button type="button" @click=${() => {
          aclDrafts.set(znode.path, { ...draft, aversion: znode.stat.aversion, czxid: znode.stat.czxid });
          draw();
        }}>${t('Keep my entries')}</button></p>` : ''}
    <table class="acl-rows"><tbody>${rowsOf(znode).map((one, i) => row(znode, one, i))}</tbody></table>
    ${znode.changes ? html`
      <p class="tools">
        <button type="button" @click=${() => add(znode)}>${t('Add an entry')}</button>
        <button type="button" class="main" ?disabled=${!draft} @click=${() => save(znode)}>${t('Save the ACL')}</button>
        <button type="button" ?disabled=${!draft} @click=${() => discard(znode)}>${t('Discard')}</button>
        ${znode.stat.children ? html`
          <label><input type="checkbox" .checked=${live(Boolean(draft?.below))} @change=${(event) => {
            write(znode, rowsOf(znode));
            aclDrafts.get(znode.path).below = event.target.checked;
          }}>${t('also for all znodes below')}</label>` : ''}
      </p>` : ''}`;
}
