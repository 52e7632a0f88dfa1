package io.quorate.runtime.http;

import io.quorate.admin.Fields;
import io.quorate.admin.HotPathList;
import io.quorate.admin.Json;
import io.quorate.admin.LoadReport;
import io.quorate.admin.ServerStats;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The commands of ZooKeeper's HTTP admin server, with the same aliases, fields and layout, and a few more.
///
/// Each reply ends with `command`, the primary name, and `error`, which is null on success.
final class HttpCommands {
    static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    private static final String ERROR = "error";

    /// These wait neither for the disk, nor for DNS, nor for another thread.
    private static final List<String> QUICK = List.of(
            "get_trace_mask",
            "hash",
            "initial_configuration",
            "is_read_only",
            "leader",
            "ruok",
            "set_trace_mask",
            "system_properties",
            "voting_view",
            "watch_summary",
            "zabstate");

    private final ServerStats stats;
    private final List<HttpCommand> all;

    HttpCommands(ServerStats stats) {
        this.stats = stats;
        ServerFields server = new ServerFields(stats);
        EnsembleFields ensemble = new EnsembleFields(stats);
        SessionAndWatchFields sessions = new SessionAndWatchFields(stats);
        // In alphabetical order, as the index lists them.
        all = List.of(
                HttpCommand.query(
                        "client_load load",
                        call -> LoadReport.of(stats, call.showsSessions()).fields()),
                HttpCommand.query("configuration conf config", server::configuration),
                HttpCommand.action("connection_stat_reset crst", stats.operations()::resetConnections),
                HttpCommand.query("connections cons", call -> server.connections(call.showsSessions())),
                HttpCommand.probe("dirs", server::directories),
                HttpCommand.sessions("dump", sessions::dump),
                HttpCommand.query("environment env envi", server::environment).always(),
                HttpCommand.probe("get_trace_mask gtmk", server::traceMask).always(),
                HttpCommand.probe("hash", server::digests),
                HttpCommand.query("hot_paths hotp", () -> HotPathList.fields(stats))
                        .always(),
                HttpCommand.query("initial_configuration icfg", server::initialConfiguration),
                HttpCommand.probe("is_read_only isro", server::readOnly),
                HttpCommand.probe("last_snapshot lsnp", server::lastSnapshot),
                HttpCommand.probe("leader lead", ensemble::leader),
                HttpCommand.probe("monitor mntr", server::monitor).always(),
                HttpCommand.action("observer_connection_stat_reset orst", stats.operations()::resetObservers),
                HttpCommand.query("observers obsr", ensemble::observers),
                HttpCommand.probe("ruok", Fields::new),
                HttpCommand.probe("server_stats srvr", server::statistics),
                new HttpCommand(
                        List.of("set_trace_mask", "stmk"),
                        call -> server.setTraceMask(call.parameters()),
                        true,
                        HttpCommand.Access.CHANGE),
                HttpCommand.action("stat_reset srst", stats.operations()::resetTotals),
                HttpCommand.query("stats stat", server::statisticsWithConnections),
                HttpCommand.query("system_properties sysp", server::systemProperties)
                        .always(),
                HttpCommand.query("voting_view", ensemble::votingView),
                HttpCommand.probe("watch_summary wchs", server::watchSummary),
                HttpCommand.sessions("watches wchc", sessions::watches),
                HttpCommand.sessions("watches_by_path wchp", sessions::watchesByPath),
                HttpCommand.probe("zabstate", ensemble::zabState).always());
    }

    /// Returns the primary names in alphabetical order.
    List<String> names() {
        return all.stream().map(HttpCommand::name).toList();
    }

    /// Returns the names and aliases of the commands that never wait.
    Stream<String> quickNames() {
        return QUICK.stream().flatMap(name -> named(name).names().stream());
    }

    /// For an unknown name, returns a command that replies with an error.
    HttpCommand named(String name) {
        return all.stream()
                .filter(command -> command.names().contains(name))
                .findFirst()
                .orElse(new HttpCommand(
                        List.of(name), ignored -> failed("Unknown command: " + name), true, HttpCommand.Access.PROBE));
    }

    /// Runs a command and returns its JSON reply.
    String answer(HttpCommand command, HttpCommand.Call call) {
        boolean serves = stats.status().isActive() || stats.status().readOnly();
        Fields fields = serves || command.isAlwaysAnswered() ? command.handler().apply(call) : failed(NOT_SERVING);
        return json(command.name(), fields);
    }

    static Fields failed(@Nullable String message) {
        return new Fields().with(ERROR, message);
    }

    static String json(String command, Fields fields) {
        @Nullable Object error = fields.values().remove(ERROR);
        return Json.of(fields.with("command", command).with(ERROR, error));
    }
}
