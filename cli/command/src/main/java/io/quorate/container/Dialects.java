package io.quorate.container;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/// Chooses the dialect of a container. A path that only one image has names it. Most compose files start the default
/// entry point instead, and many set variables of several images, so there the strongest sign decides.
final class Dialects {
    private final Container container;
    private final Variables variables;
    private final OwnDialect own;
    private final OfficialDialect official;
    private final BitnamiDialect bitnami;
    private final ConfluentDialect confluent;

    Dialects(Container container) {
        this.container = container;
        this.variables = container.variables();
        this.own = new OwnDialect(container);
        this.official = new OfficialDialect(container);
        this.bitnami = new BitnamiDialect(container);
        this.confluent = new ConfluentDialect(container);
    }

    List<Dialect> all() {
        return List.of(own, official, bitnami, confluent);
    }

    Dialect named(String name) {
        return all().stream()
                .filter(dialect -> dialect.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "There is no dialect " + name + ": expected quorate, official, bitnami or confluent."));
    }

    private record Sign(Dialect dialect, boolean isPresent) {}

    /// @param hasConfigArgument whether the container's arguments name a configuration
    Dialect recognize(boolean hasConfigArgument) throws IOException {
        Layout layout = official.layout();
        String servers = variables.direct("ZOO_SERVERS");
        List<Sign> signs = List.of(
                new Sign(official, hasConfigArgument || new ConfigFile(container, layout.config()).isProvided()),
                new Sign(bitnami, new ConfigFile(container, BitnamiDialect.CONFIG).isProvided()),
                new Sign(official, !layout.data().equals(OfficialDialect.DATA) && container.hasHistory(layout.data())),
                new Sign(bitnami, container.hasHistory(BitnamiDialect.DATA)),
                new Sign(
                        confluent,
                        container.hasHistory(ConfluentDialect.DATA) || container.hasLogs(ConfluentDialect.LOGS)),
                new Sign(official, container.hasHistory(layout.data()) || container.hasLogs(layout.logs())),
                new Sign(official, servers.contains("server.") && servers.contains("=")),
                new Sign(bitnami, !servers.isEmpty()),
                new Sign(confluent, !variables.direct("ZOOKEEPER_SERVERS").isEmpty()),
                new Sign(confluent, hasOwnConfluentPort()),
                new Sign(official, !layout.data().equals(OfficialDialect.DATA)),
                new Sign(bitnami, container.isOnVolume(BitnamiDialect.DATA)),
                new Sign(confluent, container.isOnVolume(ConfluentDialect.DATA)),
                new Sign(bitnami, has(name -> bitnami.knows(name) && !official.knows(name))),
                new Sign(confluent, !variables.direct("KAFKA_OPTS").isEmpty()),
                new Sign(official, container.isOnVolume(OfficialDialect.DATA)),
                new Sign(official, has(name -> official.knows(name) && !bitnami.knows(name))),
                new Sign(bitnami, allowsAnonymous() && (has(bitnami::knows) || !has(confluent::knows))),
                new Sign(official, has(official::knows)),
                new Sign(confluent, has(confluent::knows)));
        Dialect found = signs.stream()
                .filter(Sign::isPresent)
                .map(Sign::dialect)
                .findFirst()
                .orElse(official);
        return found instanceof OfficialDialect && !hasSignOfOfficial() ? own : found;
    }

    /// Quorate's own layout has the same `/data` and `/conf`.
    private boolean hasSignOfOfficial() {
        return has(name -> official.knows(name) && !own.knows(name))
                || !official.layout().data().equals(OfficialDialect.DATA)
                || container.isOnVolume(OfficialDialect.LOGS)
                || container.exists(Container.versioned(OfficialDialect.LOGS));
    }

    /// With another image, nothing would have listened on such a port.
    private boolean hasOwnConfluentPort() {
        return !variables.direct("ZOOKEEPER_CLIENT_PORT", "2181").strip().equals("2181")
                || !variables.direct("ZOOKEEPER_SECURE_CLIENT_PORT").isEmpty();
    }

    /// Compose files for all three images have this variable of Bitnami's.
    private boolean allowsAnonymous() {
        return !variables.direct("ALLOW_ANONYMOUS_LOGIN").isEmpty();
    }

    private boolean has(Predicate<String> variable) {
        return variables.names().stream().anyMatch(variable);
    }

    /// The variables that are set, and have a meaning only in other dialects.
    List<String> ignoredBy(Dialect dialect) {
        return variables.names().stream()
                .filter(name -> !dialect.knows(name) && all().stream().anyMatch(other -> other.knows(name)))
                .toList();
    }
}
