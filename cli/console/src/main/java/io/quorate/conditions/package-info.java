/// Asks other servers for their conditions. Shared by the commands and the console.
@NullMarked
package io.quorate.conditions;

import org.jspecify.annotations.NullMarked;
