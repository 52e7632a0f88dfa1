/// Quorate and ZooKeeper in one ensemble, and one after the other on the same data directory.
///
/// {@link io.quorate.acceptance.mixed.CompatibilityTest} tests a list of features in each column of
/// `docs/compatibility.md`, and writes that page. It also tests the features on further mixes.
@NullMarked
package io.quorate.acceptance.mixed;

import org.jspecify.annotations.NullMarked;
