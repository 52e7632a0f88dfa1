/// Locks, registrations and views as state machines. Internal: applications use `io.quorate.client.Coordinator`.
///
/// There is no thread, clock, socket or randomness here: an {@link io.quorate.recipe.Environment} supplies time and
/// sends requests, so a simulation can replay any run. Calls must not overlap. Paths are those of the servers, with
/// the chroot. Begin with {@link io.quorate.recipe.Recipes}.
@NullMarked
package io.quorate.recipe;

import org.jspecify.annotations.NullMarked;
