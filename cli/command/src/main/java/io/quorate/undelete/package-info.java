/// `quorate undelete`: brings a subtree back from stored files into a running ensemble, through its client port.
@NullMarked
package io.quorate.undelete;

import org.jspecify.annotations.NullMarked;
