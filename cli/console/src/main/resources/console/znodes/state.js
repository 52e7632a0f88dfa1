// The open znode. `open.path` is the path in the address; everything on the page shows and changes that path alone.

import { get, RequestError } from '../api.js';
import { contentOf } from './content.js';

/// `status`: `loading`, `shown`, `missing` or `failed`. `znode` is null unless it is shown; `last` is what it was
/// before somebody deleted it.
export const open = { path: null, status: 'loading', znode: null, last: null, error: null };

/// What the console may do: { changes, ttls, limit }.
export let settings = null;

/// Unsaved text by path, and unsaved ACLs. They stay when the visitor opens another znode.
export const drafts = new Map();
export const aclDrafts = new Map();

addEventListener('beforeunload', (event) => (drafts.size || aclDrafts.size) && event.preventDefault());

let page = () => {};
export const drawWith = (draw) => { page = draw; };
export const draw = () => page();

let requests = 0;

/// Reads the open znode again. The newest request counts, however late the others are answered.
export async function load() {
  const { path } = open;
  const request = ++requests;
  let found = null;
  let error = null;
  try {
    settings ??= await get('settings');
    found = Object.assign(await get('znode', { path }), settings);
    found.content = await contentOf(found);
  } catch (e) {
    error = e;
  }
  if (request !== requests || path !== open.path) {
    return;
  }
  if (error && !(error instanceof RequestError)) {
    throw error;
  }
  if (error && error.failure !== 'NO_NODE') {
    Object.assign(open, { status: open.znode ? open.status : 'failed', error });
  } else {
    Object.assign(open, {
      status: error ? 'missing' : 'shown', znode: found, last: found ?? open.last, error: null });
  }
  draw();
}

export async function choose(path) {
  Object.assign(open, { path, status: 'loading', znode: null, last: null, error: null });
  draw();
  await load();
}

/// Takes the stat of the open znode as it is now; null if it does not exist.
///
/// @param denied whether the visitor may not read it
export async function update(stat, denied) {
  if (denied) {
    await (open.znode?.readable === false ? null : load());
    return;
  }
  const known = open.znode?.stat;
  const same = stat && known
    && ['czxid', 'mzxid', 'aversion'].every((field) => stat[field] === known[field]);
  if (same) {
    open.znode.stat = stat;
    open.error = null;
  } else if (stat || open.status !== 'missing') {
    await load();
  }
}

export const address = (path) => `#/Znodes?${new URLSearchParams({ path })}`;
export const select = (path) => { location.hash = address(path); };
export const child = (path, name) => (path === '/' ? '' : path) + '/' + name;
export const parent = (path) => path.slice(0, path.lastIndexOf('/')) || '/';
export const nameOf = (path) => path.slice(path.lastIndexOf('/') + 1) || '/';

/// The outcome of the last action, shown while its znode is open.
export const note = { path: null, text: '', wrong: false };

export function say(text, path = open.path, wrong = false) {
  Object.assign(note, { path, text, wrong });
  draw();
}
