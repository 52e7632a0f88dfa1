// The samples of each server's last hour. Only those that the page does not have yet are requested.

import { get } from '../api.js';
import { source } from '../live.js';
import { ensemble, isSilent } from '../status.js';

export const HOUR = 3_600_000;

/// A little less than two refreshes of the page. A server takes a sample every five seconds.
const PEER_PAUSE_MILLIS = 3500;

/// The delay of replies varies, which must not move the lines.
const JITTER_MILLIS = 2000;

const NONE = { samples: [] };

async function extend(known, ask) {
  const reply = await ask(known.samples.at(-1)?.uptime_millis ?? -1);
  if (reply.problem) {
    return { ...known, problem: reply.problem };
  }
  if (known.samples.length && reply.run !== known.run) {
    // The server has restarted.
    return extend(NONE, ask);
  }
  const samples = [...known.samples, ...reply.samples].filter((sample) => sample.uptime_millis >= reply.uptime_millis - HOUR);
  const origin = Date.now() - reply.uptime_millis;
  return { ...reply, samples, origin: Math.abs(origin - known.origin) < JITTER_MILLIS ? known.origin : origin };
}

/// All times are uptimes of the server. Adding `time - uptime_millis` gives its time of day. Adding `origin` gives
/// that of the browser, by which servers are compared, as their clocks may differ.
export const lastHour = source(() => extend(lastHour.value, (after) => get('samples', { after })), NONE);

let peers = new Map();

/// The same for each other server, with `id` and perhaps `problem`. A server that is down keeps its samples.
export const peerHours = () => [...peers.values()].map((peer) => peer.hour);

async function refreshPeer(peer, server) {
  const silence = { problem: 'no_reply' };
  const ask = (after) => (isSilent(server) ? silence : get('peer-samples', { server: server.id, after }).catch(() => silence));
  peer.dueAt = Infinity;
  peer.hour = { ...await extend(peer.hour, ask), id: server.id };
  peer.dueAt = performance.now() + PEER_PAUSE_MILLIS;
}

/// Asks the servers that are due, each by itself: one that hangs delays neither the others nor the page.
export function refreshPeers(draw) {
  const others = ensemble().servers.filter((server) => server.id !== ensemble().self);
  peers = new Map(others.map(({ id }) => [id, peers.get(id) ?? { dueAt: 0, hour: { ...NONE, id, problem: 'awaited' } }]));
  for (const server of others.filter(({ id }) => !document.hidden && peers.get(id).dueAt <= performance.now())) {
    refreshPeer(peers.get(server.id), server).then(draw);
  }
}
