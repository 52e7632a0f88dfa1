/// Plans: the settings and timed actions of a run, generated from a seed or parsed from text.
///
/// A plan is the complete input of a run. That allows shortening a failing run by removing actions.
@NullMarked
package io.quorate.simulation.plan;

import org.jspecify.annotations.NullMarked;
