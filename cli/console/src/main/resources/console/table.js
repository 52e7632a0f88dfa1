// Tables that become cards on narrow screens, where each cell has the title of its column beside it.

import { html, nothing } from './lib/lit-html.js';
import { repeat } from './lib/directives/repeat.js';

/// @param columns each with title, cell (a function of the row) and perhaps type, a class; the first one names the row
/// @param key by which a row stays the same element, with what is open or focused in it
export const table = (columns, rows, key, { label, type = () => nothing } = {}) => html`
  <table class="cards" aria-label=${label ?? nothing}>
    <thead><tr>${columns.map(({ title, type: kind }) => html`<th scope="col" class=${kind ?? nothing}>${title}</th>`)}</tr></thead>
    <tbody>${repeat(rows, key, (row) => html`
      <tr class=${type(row)}>${columns.map(({ title, cell, type: kind }, i) => (i === 0
        ? html`<th scope="row" class=${kind ?? nothing} data-title=${title}>${cell(row)}</th>`
        : html`<td class=${kind ?? nothing} data-title=${title}>${cell(row)}</td>`))}
      </tr>`)}
    </tbody>
  </table>`;
