/// Tests that run storms, and tests of the simulation itself.
@NullMarked
package io.quorate.simulation;

import org.jspecify.annotations.NullMarked;
