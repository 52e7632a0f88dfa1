/// The load of clients on all servers together, for `quorate clients` and the console.
@NullMarked
package io.quorate.load;

import org.jspecify.annotations.NullMarked;
