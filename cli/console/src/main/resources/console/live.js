// What the pages show is requested again and again. A request that fails leaves its last result in place.

/// Something that the server is asked for repeatedly. A reply that is overtaken by a later one is dropped.
///
/// @param request returns a promise
/// @param initial the value before the first reply
export function source(request, initial) {
  let asked = 0;
  let heard = 0;
  const it = {
    value: initial,
    failure: null,
    async refresh() {
      const mine = ++asked;
      const [value, failure] = await request().then((reply) => [reply, null], (e) => [it.value, e]);
      if (mine > heard) {
        heard = mine;
        Object.assign(it, { value, failure });
      }
    },
  };
  return it;
}

/// Refreshes all of them at once, and throws the first failure after all have ended.
export async function refreshAll(...sources) {
  await Promise.all(sources.map((one) => one.refresh()));
  const failed = sources.find((one) => one.failure);
  if (failed) {
    throw failed.failure;
  }
}
