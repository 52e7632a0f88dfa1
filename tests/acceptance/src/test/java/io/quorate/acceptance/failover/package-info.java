/// Changes of leader under unmodified clients, which must not notice them.
///
/// A {@link io.quorate.acceptance.failover.Load} never retries, so each disconnect and each failed request fails the
/// test. Its clients use only servers that keep running. Sessions and holds are so long that a busy machine cannot
/// exhaust them, and an additional election does no harm.
@NullMarked
package io.quorate.acceptance.failover;

import org.jspecify.annotations.NullMarked;
