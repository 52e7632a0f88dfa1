/// Ensembles of other shapes, and servers that join, leave or lose their quorum.
@NullMarked
package io.quorate.acceptance.membership;

import org.jspecify.annotations.NullMarked;
