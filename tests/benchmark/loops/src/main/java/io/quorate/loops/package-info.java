/// The inner loops of the core, each alone: what one call costs in time and in allocated bytes. They are for comparing
/// two versions of the same loop; what a server does with them all is measured by the benchmark itself.
///
/// Loops that are not public stand in packages of the same name as theirs.
@NullMarked
package io.quorate.loops;

import org.jspecify.annotations.NullMarked;
