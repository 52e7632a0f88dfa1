// The lines in which two texts differ.

import { html } from '../lib/lit-html.js';
import { complaint, isOnOneLine, pretty } from './json.js';

const CONTEXT = 3;
const MOST_LINES = 1000;

const lines = (text) => (isOnOneLine(text) && complaint(text) === null ? pretty(text) : text).split('\n');

// The longest common subsequence of two lists that differ in their first and last lines.
function middle(a, b) {
  if (a.length * b.length > MOST_LINES ** 2) {
    return [...a.map((text) => ['-', text]), ...b.map((text) => ['+', text])];
  }
  const width = b.length + 1;
  const common = new Uint32Array((a.length + 1) * width);
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      common[i * width + j] = a[i] === b[j]
        ? common[(i + 1) * width + j + 1] + 1 : Math.max(common[(i + 1) * width + j], common[i * width + j + 1]);
    }
  }
  const found = [];
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (i < a.length && j < b.length && a[i] === b[j]) {
      found.push([' ', a[i++]]);
      j++;
    } else if (j === b.length || (i < a.length && common[(i + 1) * width + j] >= common[i * width + j + 1])) {
      found.push(['-', a[i++]]);
    } else {
      found.push(['+', b[j++]]);
    }
  }
  return found;
}

/// Pairs of a sign (`-`, `+`, a blank or `…`) and a line.
export function diff(before, after) {
  const [a, b] = [lines(before), lines(after)];
  let from = 0;
  while (from < a.length && from < b.length && a[from] === b[from]) {
    from++;
  }
  let end = 0;
  while (end < a.length - from && end < b.length - from && a.at(-1 - end) === b.at(-1 - end)) {
    end++;
  }
  const all = [
    ...a.slice(0, from).map((text) => [' ', text]),
    ...middle(a.slice(from, a.length - end), b.slice(from, b.length - end)),
    ...a.slice(a.length - end).map((text) => [' ', text])];
  const near = new Uint8Array(all.length);
  all.forEach(([sign], i) => sign !== ' ' && near.fill(1, Math.max(0, i - CONTEXT), i + CONTEXT + 1));
  return all.flatMap((line, i) => (near[i] ? [line] : near[i - 1] || i === 0 ? [['…', '']] : []));
}

const CLASSES = { '-': 'less', '+': 'more' };

export const differences = (before, after) => html`
  <pre class="differences" tabindex="0">${diff(before, after).slice(0, MOST_LINES).map(([sign, text]) =>
    html`<span class=${CLASSES[sign] ?? ''}>${sign} ${text}\n</span>`)}</pre>`;
