/// Whether today's build opens, runs and accepts what earlier releases have written and offered.
///
/// Relies on what `tests/acceptance/record-release` has recorded in `src/released`, a folder for each release, and on
/// the packed archive. It uses nothing of Quorate's classes, which may be moved and renamed: what counts is what
/// users have.
///
/// What newcomers get wrong: a test that fails here is not to be adapted. Somebody out there has the same file,
/// program, script or dashboard. Only where two releases contradict each other does the older one get a line in its
/// `conflicts.txt`.
@NullMarked
package io.quorate.acceptance.released;

import org.jspecify.annotations.NullMarked;
