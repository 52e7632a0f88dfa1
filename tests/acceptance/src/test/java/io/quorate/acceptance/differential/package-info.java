/// Sends the same requests to ZooKeeper and to Quorate, and compares the replies in every field.
///
/// `ScriptGenerator` makes a `Script` from a seed: steps of several sessions, with valid and invalid arguments.
/// `ServerPair` runs it on both servers. `Comparison` compares replies, events, their order, and the final tree. A
/// difference that is not an `IntendedDifference` fails the test, which prints the shortest script that still
/// shows it.
///
/// The servers are standalone and have no other clients, and each step is answered before the next begins. So a
/// script always gives the same transcript. Zxids, session ids and times differ between runs: `Normalizer` makes
/// zxids relative to the start of the script, numbers the sessions, and omits times.
@NullMarked
package io.quorate.acceptance.differential;

import org.jspecify.annotations.NullMarked;
