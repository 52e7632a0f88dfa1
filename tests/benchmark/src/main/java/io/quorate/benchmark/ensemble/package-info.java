/// Starts, kills and measures local servers, standalone or as ensembles.
///
/// Every process is started through {@link ServerProcesses}, and none outlives this JVM. A {@link ServerUnderTest}
/// knows the command line of its servers; all but etcd get the same configuration.
///
/// The servers elect their leader, and a client's latency depends on whether its server leads. So
/// {@link Ensemble#followersFirst} queries the modes on each call.
@NullMarked
package io.quorate.benchmark.ensemble;

import org.jspecify.annotations.NullMarked;
