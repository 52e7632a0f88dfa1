/// `quorate history`: reads the changes of znodes from a server's files.
@NullMarked
package io.quorate.history;

import org.jspecify.annotations.NullMarked;
