/// The members of an ensemble, and which sets of them form a quorum.
///
/// Observers are members but never count, so use {@link EnsembleConfig#isQuorum} instead of counting servers.
@NullMarked
package io.quorate.zab.quorum;

import org.jspecify.annotations.NullMarked;
