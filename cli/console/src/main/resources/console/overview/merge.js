// Merges the samples of several servers into those of the ensemble: sums of the traffic, and the worst of the rest.

/// Servers take their samples at different moments, five seconds apart.
const NEAR_MILLIS = 4000;

/// The newest sample of a server that replies counts until the page has fetched the next one.
const NEWEST_MILLIS = 20_000;

/// The sample that is nearest to `uptime`, if there is one nearby.
function sampleAt({ samples, problem }, uptime) {
  let [low, high] = [0, samples.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    const isEarlier = 2 * uptime <= samples[middle].uptime_millis + samples[middle + 1].uptime_millis;
    [low, high] = isEarlier ? [low, middle] : [middle + 1, high];
  }
  const age = uptime - samples[low].uptime_millis;
  return age >= -NEAR_MILLIS && age <= (low === samples.length - 1 && !problem ? NEWEST_MILLIS : NEAR_MILLIS) ? samples[low] : null;
}

function combine(all) {
  const by = (choose) => (key) => {
    const values = all.map((one) => one[key]).filter(Number.isFinite);
    return values.length ? values.reduce((a, b) => choose(a, b)) : null;
  };
  const [sum, max, min] = [by((a, b) => a + b), by(Math.max), by(Math.min)];
  // All servers that serve have the same znodes, txns and global sessions.
  const shared = all.find((one) => one.serving) ?? all[0];
  return {
    ...shared,
    reads_per_second: sum('reads_per_second'),
    writes_per_second: sum('writes_per_second'),
    connections: sum('connections'),
    sessions: shared.sessions - shared.local_sessions + sum('local_sessions'),
    read_p99_micros: max('read_p99_micros'),
    write_p99_micros: max('write_p99_micros'),
    heap_bytes: max('heap_bytes'),
    data_bytes: max('data_bytes'),
    limit_bytes: min('limit_bytes'),
    free_log_bytes: min('free_log_bytes'),
    free_snapshot_bytes: min('free_snapshot_bytes'),
    low_disk_bytes: all.find((one) => one.free_log_bytes === min('free_log_bytes'))?.low_disk_bytes ?? null,
  };
}

/// The result has the moments of the first server, and those of the others where it has none. Its uptimes are those of
/// the server that started first.
///
/// @param hours each with `origin` and at least one sample
export function merge(hours) {
  const origin = Math.min(...hours.map((hour) => hour.origin));
  const at = (some, time) => some.map((hour) => sampleAt(hour, time - hour.origin)).filter(Boolean);
  const times = hours.flatMap((hour, i) =>
    hour.samples.map((sample) => hour.origin + sample.uptime_millis).filter((time) => !at(hours.slice(0, i), time).length));
  return {
    origin,
    separate_log_directory: hours.some((hour) => hour.separate_log_directory),
    samples: times.sort((a, b) => a - b).map((time) => ({ ...combine(at(hours, time)), uptime_millis: time - origin })),
  };
}
