/// `quorate backup` and `quorate restore`: copies the history of an ensemble, keeps the copy up to date, and
/// makes data directories from it.
///
/// Relies on the quorum port of the leader, which sees the backup as an observer, and on the file formats of
/// servers: a backup consists of data directories. Promises that a restore gives a state that the ensemble had
/// committed at the moment that was asked for, with the leader's digest, or refuses.
///
/// Note: a backup needs no client port, and no permission to read znodes.
@NullMarked
package io.quorate.backup;

import org.jspecify.annotations.NullMarked;
