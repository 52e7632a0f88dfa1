/// How the shell prints data, ACLs, stats and errors: as ZooKeeper's command line does, or as JSON.
///
/// What a newcomer gets wrong: what looks like a slip in a text (a blank before a colon) is what scripts read.
@NullMarked
package io.quorate.shell.format;

import org.jspecify.annotations.NullMarked;
