package io.quorate.acceptance.mixed;

import io.quorate.acceptance.harness.Ensemble;
import org.assertj.core.api.ThrowingConsumer;

/// A feature of an ensemble, and its test.
///
/// @param name the row in `docs/compatibility.md`
/// @param check throws if the feature does not work; all servers are serving before and after
record Feature(String name, ThrowingConsumer<Ensemble> check) {}
