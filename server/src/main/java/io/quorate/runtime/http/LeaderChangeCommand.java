package io.quorate.runtime.http;

import io.quorate.admin.Fields;
import io.quorate.model.ServerId;
import io.quorate.runtime.failover.LeaderChanges;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.transport.web.WebRequest;
import io.quorate.transport.web.WebResponse;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The HTTP command `leader_change`. It makes another server the leader, and replies when that server leads.
final class LeaderChangeCommand {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderChangeCommand.class);

    private LeaderChangeCommand() {}

    static WebResponse answer(WebRequest request, LiveServerStats stats)
            throws CommandRejectedException, InterruptedException {
        ServerId wanted = ServerParameter.read(request, stats.status().config());
        if (wanted == null) {
            throw new CommandRejectedException(400, "Name the new leader: add ?server=ID to the URL.");
        }
        return ProtectedCommand.LEADER_CHANGE.succeeded(
                change(wanted, request.from().getHostAddress(), stats), Map.of());
    }

    /// @param address of the operator
    static Fields change(ServerId wanted, String address, LiveServerStats stats)
            throws CommandRejectedException, InterruptedException {
        LOG.info("An operator at {} asks for server {} as the leader", address, wanted);
        return switch (stats.leaderChanges().changeTo(wanted)) {
            case LeaderChanges.Changed(ServerId previous) ->
                new Fields().with("leader_id", wanted.value()).with("previous_leader_id", previous.value());
            case LeaderChanges.Refused(String reason) ->
                throw new CommandRejectedException(409, "Cannot change the leader: " + reason + ".");
            case LeaderChanges.Unknown(String reason) ->
                throw new CommandRejectedException(503, "The leader is not known: " + reason + ".");
        };
    }
}
