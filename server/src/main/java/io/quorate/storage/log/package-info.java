/// The txn log: its file format, the repair of a torn tail, and the check for gaps. `LogReader` is the only
/// parser of records; the other readers build on it.
@NullMarked
package io.quorate.storage.log;

import org.jspecify.annotations.NullMarked;
