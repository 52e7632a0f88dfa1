/// The sequences of the simulation's random operator, on real servers.
@NullMarked
package io.quorate.acceptance.operator;

import org.jspecify.annotations.NullMarked;
