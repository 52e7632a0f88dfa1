/// `quorate migrate`: replaces the servers of a running ensemble one by one, Apache's by Quorate's or back, without
/// downtime.
///
/// Relies on the replies of servers to four-letter words, and on the operator's commands to stop and start them.
/// Promises that only one server is down at a time, that the next one is stopped only when the ensemble is
/// healthy again, that the leader comes last, and that the first problem ends the migration with instructions to
/// continue or to go back.
///
/// Note: the progress of a migration is what the servers reply. The state file only tells
/// whether a server that is down was stopped by this command.
@NullMarked
package io.quorate.migrate;

import org.jspecify.annotations.NullMarked;
