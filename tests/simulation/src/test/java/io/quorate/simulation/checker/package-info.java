/// Tests of the checkers: each violates one invariant on purpose and expects the checker to report it.
///
/// The real product supplies the correct behavior. A test that only shows that correct servers pass proves
/// little.
@NullMarked
package io.quorate.simulation.checker;

import org.jspecify.annotations.NullMarked;
