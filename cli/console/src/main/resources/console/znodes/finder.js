// The address of a znode, and the filter for children.

import { html } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { get } from '../api.js';
import { fromField, toLine, visible } from '../escapes.js';
import { t } from '../words.js';
import { branches, list, wanted } from './branches.js';
import { act, tell } from './failures.js';
import { child, draw, open, parent, select } from './state.js';
import { scrollTo } from './tree.js';

const PAUSE_MILLIS = 250;
const SUGGESTIONS = 20;

let typed = null; // null: the path of the open znode
let sought = null; // a filter that is not yet applied: { path, text }
let suggestions = [];
let timer;

const pause = (work) => {
  clearTimeout(timer);
  timer = setTimeout(work, PAUSE_MILLIS);
};

async function suggest() {
  const text = typed;
  if (!text?.startsWith('/')) {
    return;
  }
  const above = parent(text);
  const name = text.slice(text.lastIndexOf('/') + 1);
  try {
    const { children } = await get('children', { path: above, from: name, rows: SUGGESTIONS });
    if (text === typed) {
      suggestions = children.filter((one) => one.name.startsWith(name)).map((one) => child(above, one.name));
      draw();
    }
  } catch {
    // There is nothing to suggest below a path that does not exist.
  }
}

function go(event) {
  event.preventDefault();
  const text = fromField(event.target.elements.path.value.trim());
  const path = (text.startsWith('/') ? text : `/${text}`).replace(/(.)\/+$/, '$1');
  typed = null;
  suggestions = [];
  if (path === open.path) {
    draw();
  } else {
    select(path);
  }
}

/// The filter is for the children of the open znode, or for it and its siblings.
const filtered = () => (branches.get(open.path)?.total || open.znode?.stat?.children ? open.path : parent(open.path ?? '/'));

const filter = (event) => {
  const path = filtered();
  const mine = { path, text: fromField(event.target.value) };
  sought = mine;
  pause(() => act(open.path, async () => {
    await list(path, { ...wanted, filter: mine.text });
    sought = sought === mine ? null : sought;
    draw();
    scrollTo(path);
  }));
};

/// Forgets what was typed but not sent: another znode is open now.
export const forget = () => { typed = null; };

export const view = () => html`
  <form class="finder" role="search" @submit=${go}>
    <input name="path" list="znode-paths" autocomplete="off" spellcheck="false" placeholder=${t('path')} aria-label=${t('path')}
      .value=${live(toLine(typed ?? open.path ?? ''))}
      @input=${(event) => { typed = fromField(event.target.value); pause(suggest); }}>
    <datalist id="znode-paths">${suggestions.map((path) => html`<option value=${toLine(path)}></option>`)}</datalist>
    <button>${t('Go')}</button>
  </form>
  <input type="search" class="filter" spellcheck="false"
    placeholder=${tell('filter children of {path}', { path: visible(filtered()) })}
    aria-label=${tell('filter children of {path}', { path: filtered() })}
    title=${t('A part of the name; * stands for any characters')}
    .value=${live(toLine(sought?.path === filtered() ? sought.text : branches.get(filtered())?.filter ?? ''))} @input=${filter}>`;
