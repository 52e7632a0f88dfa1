// The first page: whether all is well, what needs attention, the last hour, the servers and their elections.

import { html } from './lib/lit-html.js';
import { events, timeline } from './elections.js';
import { servers } from './ensemble.js';
import { refreshAll } from './live.js';
import { forgetCursor } from './overview/chart.js';
import { conditionList, conditions } from './overview/conditions.js';
import { lastHour, refreshPeers } from './overview/samples.js';
import { trends } from './overview/trends.js';
import { verdict } from './overview/verdict.js';
import { ensemble } from './status.js';

addEventListener('hashchange', forgetCursor);

function view(draw) {
  // Here, as the first refresh of the page does not know the other servers yet.
  refreshPeers(draw);
  const all = conditions(ensemble());
  return html`
    ${verdict(ensemble(), all)}
    ${conditionList(ensemble(), all)}
    ${trends(events.value, draw)}
    ${servers(draw)}
    ${ensemble().standalone ? '' : timeline(events.value, ensemble().self)}`;
}

export const overview = { refresh: () => refreshAll(events, lastHour), view };
