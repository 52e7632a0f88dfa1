/// Tests of the reference: explicit examples, and a comparison with the product. If the two differ, either may
/// be wrong.
@NullMarked
package io.quorate.simulation.reference;

import org.jspecify.annotations.NullMarked;
