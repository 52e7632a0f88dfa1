/// The findings of the checks, their report, and their repairs.
@NullMarked
package io.quorate.doctor.findings;

import org.jspecify.annotations.NullMarked;
