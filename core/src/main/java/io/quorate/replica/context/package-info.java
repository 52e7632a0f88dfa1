/// Creates and connects the parts that a server has in every role.
@NullMarked
package io.quorate.replica.context;

import org.jspecify.annotations.NullMarked;
