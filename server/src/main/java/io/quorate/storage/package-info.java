/// The durable state: the txn log, snapshots and the two epoch files, in ZooKeeper's formats.
///
/// Depends on {@link io.quorate.model} and the codecs of `protocol`. All I/O goes through a `Disk`, so a test
/// can cut the power between any two operations. Guarantees:
///
/// - Txns survive any crash once {@link io.quorate.storage.log.TxnLog#flush} has returned.
/// - Recovery reports only state that is durable.
/// - Recovery repairs a torn tail on its own, but rejects a damaged file and names the file and the offset.
///
/// Threads: the storage thread appends, flushes, rolls, truncates, installs, saves epochs and loads. The
/// snapshot thread writes snapshots and purges. Only these two run concurrently.
///
/// Pitfalls: a new or renamed file is not durable until its *directory* has been synced. Data that is read
/// after a process restart may come from the page cache, and not be on disk.
@NullMarked
package io.quorate.storage;

import org.jspecify.annotations.NullMarked;
