package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.model.ServerId;
import io.quorate.runtime.failover.LeaderChanges;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.transport.web.WebRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes another server the leader, as the HTTP command does.
record LeaderChange(LiveServerStats stats, OperatorCheck operator) {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderChange.class);

    /// Returns when the server leads.
    Fields answer(WebRequest request) throws HttpErrorException, InterruptedException {
        if (!request.method().equals("POST")) {
            throw new HttpErrorException(405, "A change of leader needs the method POST.");
        }
        String server = request.parameters().getOrDefault("server", "");
        if (!server.matches("\\d{1,18}")) {
            throw new HttpErrorException(400, "The parameter server must be the id of a server.");
        }
        authorize(request);
        ServerId wanted = new ServerId(Long.parseLong(server));
        LOG.info(
                "A visitor of the console at {} asks for server {} as the leader",
                request.from().getHostAddress(),
                wanted);
        return switch (stats.leaderChanges().changeTo(wanted)) {
            case LeaderChanges.Changed ignored -> new Fields().with("leader", wanted.value());
            case LeaderChanges.Refused(String reason) -> throw notChanged(409, reason);
            case LeaderChanges.Unknown(String reason) -> throw notChanged(503, reason);
        };
    }

    private void authorize(WebRequest request) throws HttpErrorException, InterruptedException {
        if (stats.tree() == null) {
            throw notChanged(503, "this server has no leader");
        }
        operator.require(request);
    }

    private static HttpErrorException notChanged(int status, String reason) {
        return new HttpErrorException(status, "LEADER_NOT_CHANGED", "Cannot change the leader: " + reason + ".")
                .with("reason", reason);
    }
}
