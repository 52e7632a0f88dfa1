/// Checks and stores the operator's rules for clients, for the HTTP command and the console.
@NullMarked
package io.quorate.runtime.rules;

import org.jspecify.annotations.NullMarked;
