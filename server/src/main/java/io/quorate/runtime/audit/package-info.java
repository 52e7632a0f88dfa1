/// The audit log: which client changed, or tried to change, which znode.
///
/// Each change that the replica reports gets one line, in ZooKeeper's format and under its logger name. No line
/// is dropped under load. A change is logged only by the server to which the client is connected. The deletion
/// of a session's ephemeral znodes is logged by all servers.
@NullMarked
package io.quorate.runtime.audit;

import org.jspecify.annotations.NullMarked;
