/// `quorate history` and `quorate cleanup`: reads the changes of znodes from a server's files, and purges these.
@NullMarked
package io.quorate.history;

import org.jspecify.annotations.NullMarked;
