/// A random operator: seeded sequences of all that an operator can do to servers and their files, and the
/// checks that must hold whatever the operator does. A `Site` carries a sequence out, on simulated or on real
/// servers.
@NullMarked
package io.quorate.simulation.operator;

import org.jspecify.annotations.NullMarked;
