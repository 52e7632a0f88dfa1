/// Jute, ZooKeeper's serialization format: the primitives and ACLs that all messages and files are built from.
///
/// Depends on {@link io.quorate.model}. All numbers are big-endian. On any input, a reader throws only {@link
/// io.quorate.protocol.MalformedException}, and its allocations are bounded by the remaining bytes. Note that a
/// {@link io.quorate.protocol.JuteReader} needs a complete record. For a stream, first measure the record with
/// {@link io.quorate.protocol.JuteExtent}.
@NullMarked
package io.quorate.protocol;

import org.jspecify.annotations.NullMarked;
