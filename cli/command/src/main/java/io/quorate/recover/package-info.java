/// `quorate recover`: continues from one surviving server when the majority of an ensemble is lost for good.
///
/// Relies on the election ports of the other members, which tell their histories even without a leader. Changes
/// nothing while they show that the ensemble can continue by itself, or that another survivor has more.
@NullMarked
package io.quorate.recover;

import org.jspecify.annotations.NullMarked;
