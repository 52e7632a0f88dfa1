// The samples of the last hour. Only those that the page does not have yet are requested.

import { get } from '../api.js';
import { source } from '../live.js';

export const HOUR = 3_600_000;

const NONE = { samples: [] };

async function extend(known) {
  const reply = await get('samples', { after: known.samples.at(-1)?.uptime_millis ?? -1 });
  if (known.samples.length && reply.run !== known.run) {
    // The server has restarted.
    return extend(NONE);
  }
  const samples = [...known.samples, ...reply.samples].filter((sample) => sample.uptime_millis >= reply.uptime_millis - HOUR);
  return { ...reply, samples };
}

/// All times are uptimes of the server. Adding `time - uptime_millis` gives its time of day.
export const lastHour = source(() => extend(lastHour.value), NONE);
