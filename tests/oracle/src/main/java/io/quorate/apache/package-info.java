/// Apache's own server, which tests of several modules compare with. Never shipped.
@NullMarked
package io.quorate.apache;

import org.jspecify.annotations.NullMarked;
