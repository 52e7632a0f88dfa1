/// Planned changes of leader: on an operator's request, and before a server stops. Also decides whether the ensemble
/// tolerates the loss of a server. Every wait in this package has a time limit.
@NullMarked
package io.quorate.runtime.failover;

import org.jspecify.annotations.NullMarked;
