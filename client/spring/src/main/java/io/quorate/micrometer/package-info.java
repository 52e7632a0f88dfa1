/// The metrics of a coordinator for Micrometer. They do not need Spring.
@NullMarked
package io.quorate.micrometer;

import org.jspecify.annotations.NullMarked;
