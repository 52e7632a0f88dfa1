/// Snapshot files: their names, formats and compression.
@NullMarked
package io.quorate.storage.snapshot;

import org.jspecify.annotations.NullMarked;
