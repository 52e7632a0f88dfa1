package io.quorate.container;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Translates the users and passwords in Bitnami's variables into a JAAS configuration.
record BitnamiLogins(Container container, Variables variables) {
    static final String FILE = "/opt/bitnami/zookeeper/conf/zoo_jaas.conf";

    private static final String PROPERTY = "-Djava.security.auth.login.config=";
    private static final String HEADER = "// Written from the container's variables at each start.\n";

    /// The passwords of the users that may log in as clients; empty without authentication.
    Map<String, String> clients() {
        return variables.isYes("ZOO_ENABLE_AUTH") ? passwords("ZOO_SERVER") : Map.of();
    }

    /// Whether the server gets its users from the variables, and not from a file that the user provides.
    boolean areUsed() throws IOException {
        Path file = container.file(FILE);
        return !namesOwnFile()
                && (!Files.exists(file)
                        || Files.readString(file, StandardCharsets.ISO_8859_1).startsWith(HEADER));
    }

    private boolean namesOwnFile() {
        return (variables.get("JVMFLAGS") + variables.get("SERVER_JVMFLAGS")).contains(PROPERTY);
    }

    void writeJaas(Launch launch) throws IOException {
        boolean forClients = variables.isYes("ZOO_ENABLE_AUTH");
        boolean forServers = variables.isYes("ZOO_ENABLE_QUORUM_AUTH");
        if (!(forClients || forServers) || namesOwnFile()) {
            return;
        }
        launch.addOptions(PROPERTY + FILE);
        if (!areUsed()) {
            return;
        }
        var text = new StringBuilder(HEADER);
        if (forClients) {
            text.append(accepting("Server", clients()));
            if (!variables.get("ZOO_CLIENT_USER").isEmpty()) {
                text.append(loggingIn("Client", "ZOO_CLIENT"));
            }
        }
        if (forServers) {
            for (String name : List.of("LEARNER_USER", "LEARNER_PASSWORD", "SERVER_USERS", "SERVER_PASSWORDS")) {
                if (variables.get("ZOO_QUORUM_" + name).isEmpty()) {
                    throw new CommandException("ZOO_ENABLE_QUORUM_AUTH needs ZOO_QUORUM_" + name + ": set it.");
                }
            }
            text.append(accepting("QuorumServer", passwords("ZOO_QUORUM_SERVER")));
            text.append(loggingIn("QuorumLearner", "ZOO_QUORUM_LEARNER"));
        }
        Path file = container.file(FILE);
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, text);
    }

    private Map<String, String> passwords(String prefix) {
        List<String> users = variables.list(prefix + "_USERS", BitnamiDialect.SEPARATOR);
        List<String> passwords = variables.list(prefix + "_PASSWORDS", BitnamiDialect.SEPARATOR);
        if (users.size() == 1 && passwords.size() > 1) {
            // The separators belong to the only password.
            passwords = List.of(variables.get(prefix + "_PASSWORDS").strip());
        }
        if (users.size() != passwords.size()) {
            throw new CommandException(prefix + "_USERS has " + users.size() + " entries and " + prefix
                    + "_PASSWORDS has " + passwords.size() + ": give each user one password.");
        }
        Map<String, String> byUser = new LinkedHashMap<>();
        for (int i = 0; i < users.size(); i++) {
            byUser.put(users.get(i), passwords.get(i));
        }
        return byUser;
    }

    private static String accepting(String section, Map<String, String> passwords) {
        var options = new StringBuilder();
        passwords.forEach((user, password) -> options.append(option("user_" + user, password)));
        return section(section, options.toString());
    }

    private String loggingIn(String section, String prefix) {
        return section(
                section,
                option("username", variables.get(prefix + "_USER"))
                        + option("password", variables.get(prefix + "_PASSWORD")));
    }

    private static String section(String name, String options) {
        return name + " {\n  org.apache.zookeeper.server.auth.DigestLoginModule required" + options + ";\n};\n";
    }

    /// Java expands `${...}` in a value, and has no escape for it. Our reader defines the property `quorate.dollar`.
    private static String option(String name, String value) {
        return "\n  " + quoted(name) + "=" + quoted(value).replace("${", "${quorate.dollar}{");
    }

    private static String quoted(String text) {
        String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
        return '"' + escaped.replace("\n", "\\n").replace("\r", "\\r") + '"';
    }
}
