/// The work of `quorate recover` on the files of one stopped server: its state becomes the start of a new history.
///
/// Promises that the new history is above every epoch that lost servers can have reached, that it has no session,
/// that the old files are kept, and that a server does not start on the result of an interrupted run.
@NullMarked
package io.quorate.runtime.survivor;

import org.jspecify.annotations.NullMarked;
