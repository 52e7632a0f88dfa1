/// What all parts of the simulation report: event counters, invariant violations and the results of runs.
@NullMarked
package io.quorate.simulation.report;

import org.jspecify.annotations.NullMarked;
