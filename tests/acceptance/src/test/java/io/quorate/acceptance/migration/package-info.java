/// Ensembles that change hands while applications use them: server by server, from Apache's to ours and back.
///
/// Relies on {@link io.quorate.acceptance.harness} and on the judges of {@link io.quorate.acceptance}. {@link
/// io.quorate.acceptance.migration.Traffic} is what applications do, with clients of several makers; each of them knows
/// what it may expect and is surprised by anything else. What a newcomer gets wrong: a lost connection is no surprise.
/// Whatever replaces a server, its clients lose theirs; what must not be lost is what was acknowledged, sessions, locks
/// and news of changes.
@NullMarked
package io.quorate.acceptance.migration;

import org.jspecify.annotations.NullMarked;
