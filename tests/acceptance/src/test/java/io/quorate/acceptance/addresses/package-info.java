/// Servers that get other addresses, ports and roles while the ensemble serves.
///
/// Relies on {@link io.quorate.acceptance.harness}. {@link io.quorate.acceptance.addresses.Change} is the table
/// of what is tried, {@link io.quorate.acceptance.addresses.MovingEnsemble} the judge. What a newcomer gets
/// wrong: a member's own ports are those it was started with; where it is now, its place says.
@NullMarked
package io.quorate.acceptance.addresses;

import org.jspecify.annotations.NullMarked;
