/// Session ids, liveness and expiry.
///
/// Depends only on {@link io.quorate.model}. The caller passes in the time, and results are deterministic. The
/// leader has a {@link io.quorate.session.SessionTracker}, which decides when sessions expire. A learner has a
/// {@link io.quorate.session.TouchTable}, which collects the active sessions to report to the leader. Note that
/// an expired session is not removed at once: it is *closing* until its closeSession txn is applied.
@NullMarked
package io.quorate.session;

import org.jspecify.annotations.NullMarked;
