/// Statistics of client traffic and latency. The event loops write them, and any thread may read them.
@NullMarked
package io.quorate.transport.clients.statistics;

import org.jspecify.annotations.NullMarked;
