/// What several commands have in common: options, questions to the user, and the exception that ends a command
/// with a message.
///
/// Depends on no command.
@NullMarked
package io.quorate.command;

import org.jspecify.annotations.NullMarked;
