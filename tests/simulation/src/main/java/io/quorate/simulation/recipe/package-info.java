/// Runs the client's locks, elections and registry against three servers, with faults, from a seed.
///
/// The recipes and the servers are the product's code. Processes, sessions and the applications that use the
/// recipes are simulated. Checks compare what the applications see with the committed state, after every step.
@NullMarked
package io.quorate.simulation.recipe;

import org.jspecify.annotations.NullMarked;
