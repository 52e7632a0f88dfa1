/// What a server does by itself under a supervisor that only starts and stops processes: it delays its stop while the
/// quorum needs it, and as a temporary voter it joins and leaves the ensemble. It uses ordinary requests, in sessions
/// with itself. The reasons are in `docs/decisions/kubernetes.md`.
@NullMarked
package io.quorate.runtime.membership;

import org.jspecify.annotations.NullMarked;
