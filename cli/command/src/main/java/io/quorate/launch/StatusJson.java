package io.quorate.launch;

import io.quorate.ensemble.StopCheck;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.probe.RunningServer;
import io.quorate.runtime.failover.StopVerdict.Answer;
import io.quorate.shell.format.JsonLine;
import java.util.Locale;
import java.util.OptionalLong;

/// The output of `status` as JSON objects of one line each, for programs.
final class StatusJson {
    private StatusJson() {}

    /// @param highest the highest zxid of all servers
    static String line(RunningServer server, Zxid highest) {
        ServerStatus status = ServerStatus.of(server);
        return JsonLine.line(json -> {
            json.text("server", server.name());
            json.text("state", status.state().name());
            json.bool("serving", status.state().serving());
            if (status.zxid().isPresent()) {
                json.text("zxid", status.zxid().get().toString());
                json.bool("latest", status.zxid().get().equals(highest));
            }
            if (status.connections().isPresent()) {
                json.number("connections", status.connections().getAsLong());
            }
            OptionalLong outstanding = server.outstanding();
            if (outstanding.isPresent()) {
                json.number("outstanding", outstanding.getAsLong());
            }
            // The version of a server that serves, else the reason why it does not.
            if (!status.remark().isEmpty()) {
                json.text(server.isServing() ? "version" : "reason", status.remark());
            }
        });
    }

    /// With the fields of the HTTP route `/can-stop`.
    static String line(StopCheck check) {
        return JsonLine.line(json -> {
            if (check.answer() == Answer.UNKNOWN) {
                json.text("can_stop", null);
            } else {
                json.bool("can_stop", check.answer() == Answer.YES);
            }
            json.text("verdict", check.answer().name().toLowerCase(Locale.ROOT));
            json.text("reason", check.reason());
            ServerId server = check.server();
            if (server != null) {
                json.number("server_id", server.value());
            }
            json.list("in_sync", check.inSync().stream().map(ServerId::value).toList());
        });
    }
}
