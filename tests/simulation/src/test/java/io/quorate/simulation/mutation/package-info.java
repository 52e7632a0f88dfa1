/// Mutation tests for the checkers: bugs are injected into the product one at a time, and seeds are tried until
/// one detects the bug.
///
/// A mutation is a text file in the test resources, never part of the product. It is applied to a copy of the
/// source, compiled in memory, and run in place of the original. A mutation that no seed detects usually
/// indicates a missing check, not a bad mutation.
@NullMarked
package io.quorate.simulation.mutation;

import org.jspecify.annotations.NullMarked;
