/// Changes of leader under unmodified clients, which must not notice them.
///
/// Each disconnect and each failed request of a {@link io.quorate.acceptance.failover.Load} fails the test. Its clients
/// use only servers that keep running. Sessions and holds are so long that a busy machine cannot exhaust them, and an
/// additional election does no harm.
@NullMarked
package io.quorate.acceptance.failover;

import org.jspecify.annotations.NullMarked;
