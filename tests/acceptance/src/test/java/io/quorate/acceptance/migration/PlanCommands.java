package io.quorate.acceptance.migration;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The stop and start commands of a migration plan. Each sends a request to the test, which stops or starts the
/// server, and waits for the reply.
public final class PlanCommands implements AutoCloseable {
    private static final String SCRIPT = """
            #!/bin/bash
            exec 3<>/dev/tcp/127.0.0.1/PORT
            echo "$*" >&3
            read -r answer <&3
            echo "$answer"
            [ "$answer" = done ]
            """;

    private final Ensemble ensemble;
    private final ServerSocket listener;
    private final Path script;

    public PlanCommands(Ensemble ensemble, Path directory) throws IOException {
        this.ensemble = ensemble;
        listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        script = directory.resolve("order.sh");
        Files.writeString(script, SCRIPT.replace("PORT", Integer.toString(listener.getLocalPort())));
        Thread.ofVirtual().start(this::serve);
    }

    /// The command for one action, with a placeholder for the server id.
    String command(String action, Flavor flavor) {
        return "bash " + script + " " + action + " " + flavor + " {id}";
    }

    /// Writes a plan with these commands and the servers' configuration files.
    public Path plan(Path file) throws IOException {
        StringBuilder plan = new StringBuilder(ensemble.members().stream()
                .map(member -> "server." + member.id() + "=" + member.address() + "\nserver." + member.id() + ".config="
                        + member.config().toAbsolutePath() + "\n")
                .collect(Collectors.joining()));
        for (Flavor flavor : List.of(Flavor.APACHE, Flavor.QUORATE)) {
            for (String action : List.of("stop", "start")) {
                plan.append("%s.%s=%s\n"
                        .formatted(flavor.name().toLowerCase(Locale.ROOT), action, command(action, flavor)));
            }
        }
        plan.append("shell=bash -c\nquorate.version=")
                .append(Archive.unpackedOnce().resolve("bin/zkServer.sh"))
                .append(" version\napache.version=echo Apache ZooKeeper, version 3.9.6\n");
        return Files.writeString(file, plan);
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
                String answer = execute(in.readLine().split(" ", -1)) + "\n";
                socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                if (!listener.isClosed()) {
                    throw new UncheckedIOException("an order was lost", e);
                }
            }
        }
    }

    private String execute(String[] order) {
        Member member = ensemble.member(Integer.parseInt(order[2]));
        if (order[0].equals("stop")) {
            member.stop();
        } else {
            member.start(Flavor.valueOf(order[1]));
        }
        return "done";
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
