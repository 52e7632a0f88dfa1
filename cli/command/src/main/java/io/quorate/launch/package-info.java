/// `quorate up` and `quorate status`: start, stop and show servers.
///
/// Treats a server as a process with a `zoo.cfg`, a log and a client port that replies to four-letter words, so
/// the same table shows Quorate's servers, Apache's and mixed ensembles.
///
/// Promises to check directories and ports before anything is started or written. When `up` ends, all its
/// processes have ended.
///
/// Note: the table shows what any client could see. Nothing in this package may use the
/// inner state of a server, or it would show a health that clients do not see.
@NullMarked
package io.quorate.launch;

import org.jspecify.annotations.NullMarked;
