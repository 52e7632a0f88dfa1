/// Unmodified clients in several languages, against an ensemble that loses servers.
///
/// Each client is a separate program. It prints `done: STEP` after each step and `ask: ACTION` to request a fault,
/// and exits at the first failure. To confirm the programs' expectations, run them against ZooKeeper with
/// `-Dacceptance.flavor=APACHE`.
@NullMarked
package io.quorate.acceptance.clients;

import org.jspecify.annotations.NullMarked;
