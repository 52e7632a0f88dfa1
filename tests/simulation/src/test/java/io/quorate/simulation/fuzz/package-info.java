/// Fuzz tests for all decoders of external input.
///
/// A {@link io.quorate.simulation.fuzz.Target} accepts any input and throws if a decoder violates its contract.
/// A decoder throws only documented exceptions, allocates in proportion to its input, and gives the same result
/// however the input is split. Decoded values survive encoding and decoding.
///
/// The corpus is in `src/test/resources/fuzz`. It has valid inputs, which
/// {@link io.quorate.simulation.fuzz.Seeds} regenerates, and inputs that once exposed a bug. The tests only
/// mutate this corpus, deterministically. `quorate fuzz` runs the coverage-guided search for new inputs.
@NullMarked
package io.quorate.simulation.fuzz;

import org.jspecify.annotations.NullMarked;
