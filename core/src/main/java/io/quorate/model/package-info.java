/// The basic value types: zxid, session id, server id, ACL, stat, error code, opcode.
///
/// All are immutable, and the package has no dependencies. Note that {@link io.quorate.model.Stat#cversion()},
/// which clients see, differs from the stored {@link io.quorate.model.StoredStat#cversion()}: it is twice the
/// stored counter minus the number of children.
@NullMarked
package io.quorate.model;

import org.jspecify.annotations.NullMarked;
