/// What checks have found, how it is printed, and what can be repaired.
@NullMarked
package io.quorate.doctor.findings;

import org.jspecify.annotations.NullMarked;
