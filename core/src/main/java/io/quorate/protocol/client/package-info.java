/// The client protocol: one record per wire format, and their codecs.
///
/// Depends on the jute primitives in {@link io.quorate.protocol}. Decoding copies all values, so no result
/// keeps the caller's buffer. Note that a decoded request is well-formed but not necessarily valid: the
/// operation validates it.
@NullMarked
package io.quorate.protocol.client;

import org.jspecify.annotations.NullMarked;
