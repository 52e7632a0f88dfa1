/// Types the commands of `docs/troubleshooting.md` and `docs/backup.md` against real servers, in the situation that
/// each runbook is for.
///
/// A server is a process of the archive's scripts if a runbook starts or stops it; the others run in the test's JVM.
@NullMarked
package io.quorate.acceptance.runbooks;

import org.jspecify.annotations.NullMarked;
