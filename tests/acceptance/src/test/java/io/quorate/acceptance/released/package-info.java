/// Checks that this build accepts the data, programs and commands of earlier releases.
///
/// `tests/acceptance/record-release` records each release in a folder of `src/released`. The tests use only the
/// packed archive and released API, as users do.
///
/// If a test here fails, change the code and not the test: users have the same file, program, script or dashboard.
/// Only if two releases contradict each other, add the older line to its `conflicts.txt`.
@NullMarked
package io.quorate.acceptance.released;

import org.jspecify.annotations.NullMarked;
