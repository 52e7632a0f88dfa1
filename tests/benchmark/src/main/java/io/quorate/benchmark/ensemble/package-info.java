/// Servers on this machine, alone or as ensembles: started, killed, asked for their roles and for what they
/// have used, ended without a trace.
///
/// Every process is started through {@link Children}, which promises that none outlives this JVM unless
/// that is killed without a chance to act. A {@link Candidate} knows how a server of its kind is started;
/// all get the same configuration.
///
/// What a newcomer gets wrong: which server leads is not decided here, and it matters to a client whether
/// its server does. {@link Ensemble#followersFirst} asks anew each time.
@NullMarked
package io.quorate.benchmark.ensemble;

import org.jspecify.annotations.NullMarked;
