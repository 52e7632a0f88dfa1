/// Checks that this build accepts the data of all releases, and the programs and commands of the last one.
///
/// `tests/acceptance/record-release` records each release in a folder of `src/released`. The tests use only the
/// packed archive and released API, as users do.
///
/// If a test here fails, change the code and not the test: users have the same file, program, script or dashboard.
/// Only if users gain by a break, add the line to `breaks.txt` of the last release, and the upgrade step to the
/// changelog. Stored data has no such exception.
@NullMarked
package io.quorate.acceptance.released;

import org.jspecify.annotations.NullMarked;
