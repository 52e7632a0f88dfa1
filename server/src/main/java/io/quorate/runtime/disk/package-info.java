/// The threads that write the txn log and snapshots, and the recovery from them.
///
/// {@link io.quorate.storage} implements the files. A txn is reported as flushed only when it is on stable
/// storage. A failed flush stops the server.
@NullMarked
package io.quorate.runtime.disk;

import org.jspecify.annotations.NullMarked;
