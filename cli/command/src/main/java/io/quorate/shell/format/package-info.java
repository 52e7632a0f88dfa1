/// How the shell prints data, ACLs, stats and errors: as ZooKeeper's command line does, or as JSON.
///
/// Note: scripts depend on apparent typos in these texts, such as a space before a colon.
@NullMarked
package io.quorate.shell.format;

import org.jspecify.annotations.NullMarked;
