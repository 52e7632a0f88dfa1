package io.quorate.acceptance.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import java.util.List;
import org.junit.jupiter.api.function.Executable;

/// Runs each command against a secured ensemble.
final class SecuredCommands {
    private static final String VARIABLE = "QUORATE_CLIENT_CONFIGURATION";

    private final SecuredEnsemble ensemble;
    private final String servers;
    private final String config;

    SecuredCommands(SecuredEnsemble ensemble) {
        this.ensemble = ensemble;
        this.servers = ensemble.connectString();
        this.config = ensemble.config(ensemble.first()).toString();
    }

    /// With the client configuration. The first creates `/app`, which the others read.
    List<Executable> thatWork() {
        return List.of(
                this::shell,
                this::status,
                this::top,
                this::doctor,
                this::migrate,
                this::lock,
                this::backup,
                this::leader);
    }

    /// The same for commands that share their code with those, or open no connection.
    List<Executable> furtherThatWork() {
        return List.of(
                this::zkCli,
                this::zkServerStatus,
                this::backupByConfig,
                this::history,
                this::migrateLocal,
                this::clients);
    }

    /// Without the client configuration.
    List<Executable> thatAreRefused() {
        return List.of(
                this::statusIsRefused,
                () -> assertRefused(hasTls(), "quorate", "top", "--server", servers, "--count", "1"),
                () -> assertRefused(hasTls(), "quorate", "doctor", "--server", servers),
                () -> assertRefused(hasTls(), "quorate", "migrate", "--back", "--check", "--server", servers),
                () -> assertRefused(hasTls(), "quorate", "backup", "refused", "--server", servers),
                () -> assertRefused(hasTls(), "zkServer.sh", "status", config),
                () -> assertRefused(isSecured(), "quorate", "shell", "--server", servers, "ls", "/"),
                // Only the console serves the super user without the required scheme.
                () -> assertRefused(
                        ensemble.protection() == Protection.SASL_REQUIRED,
                        "quorate",
                        "shell",
                        "--server",
                        servers,
                        "--auth",
                        SecuredEnsemble.SUPER_USER,
                        "ls",
                        "/"),
                () -> assertRefused(isSecured(), "zkCli.sh", "-server", servers, "ls", "/"),
                () -> assertRefused(isSecured(), "quorate", "lock", "--server", servers, "/app/lock", "--", "true"));
    }

    private boolean hasTls() {
        return ensemble.protection().hasTls();
    }

    private boolean isSecured() {
        return ensemble.protection() != Protection.PLAIN;
    }

    private Command configured(String script, String... arguments) {
        return ensemble.script(script, arguments)
                .with(VARIABLE, ensemble.clientConfiguration().toString());
    }

    private String quorate(String... arguments) {
        return configured("quorate", arguments).run().succeeded();
    }

    void shell() {
        Outcome outcome = configured("quorate", "shell", "--server", servers, "--connect-timeout", "60s")
                .withInput("create /app secured", "create -e /app/mine", "who /app/mine", "get /app")
                .run();
        assertThat(outcome.succeeded()).contains("secured", "127.0.0.1:");
    }

    private void zkCli() {
        assertThat(configured("zkCli.sh", "-server", servers, "get", "/app")
                        .run()
                        .succeeded())
                .contains("secured");
    }

    /// By the option; the others use the variable.
    private void status() {
        String file = ensemble.clientConfiguration().toString();
        assertThat(ensemble.script("quorate", "status", "--all", "--server", servers, "--client-configuration", file)
                        .run()
                        .succeeded())
                .contains("LEADING", "FOLLOWING");
    }

    /// Finds the admin port and its token. Neither of two voters can stop.
    private void leader() {
        String first = ensemble.first().address();
        assertThat(quorate("leader", "1", "--server", first)).startsWith("Server 1 is the leader ");
        ensemble.awaitInSync();
        Outcome outcome = configured("quorate", "status", "--can-stop", "2", "--json", "--server", first)
                .run();
        assertThat(outcome.out()).contains("\"verdict\":\"never\"", "\"in_sync\":[1,2]");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    /// Finds the admin port and its token.
    private void clients() {
        assertThat(quorate("clients", "limit", "digest:app", "5", "--server", servers))
                .contains("is limited");
        assertThat(quorate("clients", "--json", "--server", servers))
                .contains("digest:app")
                .containsPattern("reports.*reports");
    }

    private void zkServerStatus() {
        assertThat(configured("zkServer.sh", "status", config).run().succeeded())
                .containsPattern("Mode: (leader|follower)\n");
    }

    private void top() {
        assertThat(quorate("top", "--server", servers, "--count", "1")).contains("leader", "follower");
    }

    /// It warns of an ensemble of two.
    private void doctor() {
        Outcome outcome =
                configured("quorate", "doctor", config, "--server", servers).run();
        assertThat(outcome.out())
                .contains(": leader, ", ": follower, ", "is at work in it")
                .doesNotContain("ERROR");
    }

    /// The way back reads the znodes, too.
    private void migrate() {
        assertThat(quorate("migrate", "--back", "--check", "--server", servers, "--stop", "true", "--start", "true"))
                .contains("Ready.")
                .doesNotContain("not survive");
    }

    private void migrateLocal() {
        String other = ensemble.config(ensemble.servers().getLast()).toString();
        assertThat(quorate("migrate", "--check", "--local", config, other)).contains("There is nothing to do.");
    }

    private void lock() {
        assertThat(quorate("lock", "--no-wait", "--server", servers, "/app/lock", "--", "echo", "alone"))
                .isEqualTo("alone\n");
    }

    private void backup() {
        assertThat(quorate("backup", "by-server", "--server", servers)).contains("Complete");
    }

    private void backupByConfig() {
        assertThat(quorate("backup", "by-config", "--config", config)).contains("Complete");
    }

    private void history() {
        assertThat(quorate("history", "/app", "--config", config)).contains("secured");
    }

    void statusIsRefused() {
        Outcome outcome =
                ensemble.script("quorate", "status", "--server", servers).run();
        if (hasTls()) {
            assertThat(outcome.exitCode()).isEqualTo(1);
            assertThat(outcome.out())
                    .contains("REFUSED", "the port requires TLS")
                    .doesNotContain("DOWN");
            assertThat(outcome.err()).contains("--client-configuration", "zookeeper.ssl.trustStore.location");
        } else {
            assertThat(outcome.succeeded()).contains("LEADING", "FOLLOWING");
        }
    }

    /// @param refused false if the command needs nothing here
    private void assertRefused(boolean refused, String script, String... arguments) {
        if (refused) {
            Outcome outcome = ensemble.script(script, arguments).run();
            assertThat(outcome.out() + outcome.err())
                    .as(script + " " + List.of(arguments))
                    .contains(VARIABLE)
                    .doesNotContain("DOWN", "not running", "does not answer");
        }
    }
}
