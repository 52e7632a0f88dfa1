/// The memory limit: clients that try to fill the servers, and clients that continue beside them.
@NullMarked
package io.quorate.acceptance.memory;

import org.jspecify.annotations.NullMarked;
