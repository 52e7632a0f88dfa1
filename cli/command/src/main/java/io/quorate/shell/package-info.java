/// The shell: its options, the configuration of its client, and the interactive prompt.
///
/// Promises the output, the streams and the exit codes of ZooKeeper's own command line, as scripts parse them.
///
/// Note: what looks like a mistake (a blank before a colon, a success on stderr) is what those
/// scripts expect.
@NullMarked
package io.quorate.shell;

import org.jspecify.annotations.NullMarked;
