/// The commands of the shell, a file for each group.
///
/// Relies on {@link io.quorate.client}. Promises the names, the output, the streams and the exit codes of
/// ZooKeeper's own command line. Commands that it does not have say so in their files.
@NullMarked
package io.quorate.shell.commands;

import org.jspecify.annotations.NullMarked;
