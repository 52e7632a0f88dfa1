/// Quorate and Apache's servers side by side in ensembles, and one after the other on directories.
///
/// Relies on {@link io.quorate.acceptance.harness} and on the judges of {@link
/// io.quorate.acceptance}. What is tried is a list of features; where it is tried are the columns
/// of `docs/compatibility.md`, which {@link io.quorate.acceptance.mixed.CompatibilityTest} writes
/// from what is seen. What a newcomer gets wrong: the same features are tried on more mixes than
/// that page has columns, by {@link io.quorate.acceptance.mixed.MixedEnsembleTest}.
@NullMarked
package io.quorate.acceptance.mixed;

import org.jspecify.annotations.NullMarked;
