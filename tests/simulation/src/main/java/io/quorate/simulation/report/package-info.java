/// What all parts of the simulation report: event counters and invariant violations.
@NullMarked
package io.quorate.simulation.report;

import org.jspecify.annotations.NullMarked;
