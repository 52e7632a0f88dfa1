// How names and paths of znodes are shown. Dubbo and others percent-encode URLs as names. These are shown decoded, and
// marked, as they may contain slashes or look like another name. Requests, fields and confirmations use the stored name.

import { html } from './lib/lit-html.js';
import { toLine } from './escapes.js';

/// The name itself if it is not valid percent-encoded UTF-8. `PercentEncoding` does the same for searches.
export function decoded(name) {
  try {
    const text = decodeURIComponent(name);
    return text === name ? name : toLine(text).replaceAll('\t', '<U+0009>');
  } catch {
    return name;
  }
}

const isEncoded = (name) => decoded(name) !== name;

export const hasEncodedName = (path) => path.split('/').some(isEncoded);

export const shownName = (name) => (isEncoded(name) ? html`<span class="decoded" title=${toLine(name)}>${decoded(name)}</span>` : name);

export const link = (path) => html`<a href="#/Znodes?${new URLSearchParams({ path })}" title=${toLine(path)}><code>${
  path.split('/').map((name, i) => html`${i ? '/' : ''}${shownName(name)}`)}</code></a>`;
