/// The checks of `quorate doctor`, a file for each group. They do not know each other, and add what they find
/// to {@link io.quorate.doctor.findings.Findings}.
///
/// Relies on the readers of `storage` and of `configuration`, so that a check and a server agree on a file.
///
/// Note: a damaged file may be the only copy. A check that is not sure offers no repair,
/// and describes the manual steps instead.
@NullMarked
package io.quorate.doctor.checks;

import org.jspecify.annotations.NullMarked;
