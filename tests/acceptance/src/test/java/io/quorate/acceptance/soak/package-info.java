/// Real servers and clients for minutes or hours, through faults and the work of operators; see `docs/soak.md`.
///
/// Restarts hide leaks, so one server is long-lived: after the opening steps, its process runs until the end.
///
/// A seed chooses the steps, but does not reproduce a run.
@NullMarked
package io.quorate.acceptance.soak;

import org.jspecify.annotations.NullMarked;
