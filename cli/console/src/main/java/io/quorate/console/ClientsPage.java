package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.admin.LoadReport;
import io.quorate.client.ServerAddress;
import io.quorate.load.EnsembleLoad;
import io.quorate.load.ServerLoad;
import io.quorate.model.Identity;
import io.quorate.probe.Probe;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.runtime.rules.RuleException;
import io.quorate.runtime.rules.RuleStore;
import io.quorate.transport.web.WebRequest;
import java.util.List;

/// The load of clients on all servers, and the rules for them.
record ClientsPage(LiveServerStats stats, OperatorCheck operator, RuleStore rules, PeerProbe secure) {
    /// GET lists them. POST takes the parameters of the HTTP command `client_rule`, and needs the same permissions.
    Fields answer(WebRequest request) throws HttpErrorException, InterruptedException {
        return switch (request.method()) {
            case "GET" -> list(operator.showsSessions(request));
            case "POST" -> change(request);
            default -> throw new HttpErrorException(405, "A change of the rules needs the method POST.");
        };
    }

    private Fields list(boolean withLogins) throws InterruptedException {
        boolean onlyTls = !stats.hasPlainPort();
        ServerLoad own = ServerLoad.of(ServerAddress.parse(stats.clientAddress()), LoadReport.of(stats, withLogins));
        EnsembleLoad.Query query = (address, tls) -> ServerLoad.ask(address, tls ? secure.current() : Probe.PLAIN);
        List<ServerLoad> servers =
                EnsembleLoad.complete(List.of(own), onlyTls, query).servers();
        return new EnsembleLoad(servers.stream().map(this::identified).toList()).fields();
    }

    /// See [EnsemblePage#identified].
    private ServerLoad identified(ServerLoad server) {
        Long id = server.id();
        return server.state() == ServerLoad.State.NOT_SERVING
                        && id != null
                        && EnsemblePage.isWorkingLeader(id, stats.status())
                ? new ServerLoad(id, server.address(), ServerLoad.State.DEDICATED_LEADER, null)
                : server;
    }

    private Fields change(WebRequest request) throws HttpErrorException, InterruptedException {
        if (stats.tree() == null) {
            throw new HttpErrorException(503, "This server is looking for a leader.");
        }
        List<Identity> identities = operator.require(request);
        try {
            return rules.change(request.parameters(), request.from().getHostAddress(), identities);
        } catch (RuleException e) {
            throw new HttpErrorException(e.status(), e.sentence());
        }
    }
}
