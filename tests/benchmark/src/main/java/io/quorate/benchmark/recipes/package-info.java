/// Applications that use a lock or a registry through a real client library, ours or Curator.
///
/// A {@link Scenario} knows only {@link RecipeClient}, so both libraries do the same work and pass the same checks.
/// It runs in a JVM of its own, {@link ScenarioMain}, so that no library pays for another's heap or compiled code.
@NullMarked
package io.quorate.benchmark.recipes;

import org.jspecify.annotations.NullMarked;
