package io.quorate.runtime.http;

import io.quorate.admin.Fields;
import io.quorate.admin.Json;
import io.quorate.admin.LoadReport;
import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.runtime.recipes.RecipeQueries;
import io.quorate.runtime.rules.RuleException;
import io.quorate.runtime.rules.RuleStore;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the commands that clients have sent to the client port.
public record AdminCallRunner(LiveServerStats stats, RuleStore rules, RecipeQueries queries, Consumer<Event> inbox) {
    /// Does not block.
    public void start(Effect.AdminCalled called) {
        Thread.ofVirtual().name("admin-call").start(() -> {
            // The replica keeps a place for the call until it has a reply.
            byte[] reply = {'?'};
            try {
                reply = called.call().isOpen()
                        ? new RecipeCallRunner(stats, queries, rules).answer(called)
                        : AccessCalls.COMMANDS.contains(called.call().command())
                                ? new AccessCalls(stats).answer(called.call(), called.caller(), rules)
                                : Json.line(reply(called)).getBytes(StandardCharsets.UTF_8);
            } catch (InterruptedException ignored) {
                // The server stops.
            } finally {
                inbox.accept(new Event.AdminCallAnswered(called.call(), reply));
            }
        });
    }

    private Fields reply(Effect.AdminCalled called) throws InterruptedException {
        try {
            Map<String, String> parameters = parameters(called.call().query());
            return switch (called.call().command()) {
                case "client_load" -> LoadReport.of(stats, true).fields();
                case "client_rule" -> rules.change(parameters, called.address(), called.caller());
                case "leader_change" ->
                    LeaderChangeCommand.change(
                            new ServerId(Long.parseLong(parameters.getOrDefault("server", ""))),
                            called.address(),
                            stats);
                default ->
                    new Fields()
                            .with("error", "Unknown command: " + called.call().command());
            };
        } catch (CommandRejectedException | RuleException | IllegalArgumentException e) {
            return new Fields().with("error", e.getMessage());
        }
    }

    static Map<String, String> parameters(String query) {
        return Stream.of(query.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(
                        pair -> pair[0],
                        pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8),
                        (first, last) -> last));
    }
}
