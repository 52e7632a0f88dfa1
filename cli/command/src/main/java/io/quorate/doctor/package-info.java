/// `quorate doctor`: checks configurations, data directories and running ensembles, and prints what is wrong or
/// risky and what to do about it.
///
/// Relies on {@link io.quorate.doctor.checks} for what is wrong. Promises that checking changes nothing: no
/// file, no lock, no znode. A repair is shown first and never deletes: it moves a file into a directory beside
/// it.
@NullMarked
package io.quorate.doctor;

import org.jspecify.annotations.NullMarked;
