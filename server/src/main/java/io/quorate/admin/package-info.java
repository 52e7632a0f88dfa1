/// What a running server reports: four-letter words, conditions, metrics and JMX.
///
/// The data comes from the replica's {@link io.quorate.replica.Status} and from {@link io.quorate.admin.ServerStats}.
/// The output has exactly ZooKeeper's layout, because tools parse it; that includes the spelling `Zookeeper`. Replies
/// use the last published status. Only listing all sessions or watches waits for the replica.
@NullMarked
package io.quorate.admin;

import org.jspecify.annotations.NullMarked;
