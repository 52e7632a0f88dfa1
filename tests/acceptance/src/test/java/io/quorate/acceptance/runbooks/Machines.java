package io.quorate.acceptance.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.harness.Srvr;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Makes the directory of each member look like an installation on a machine of its own, with `bin`, `conf` and `logs`.
/// The installation has a past: its environment files set what only the server may use.
final class Machines implements AutoCloseable {
    private final Ensemble ensemble;

    Machines(Ensemble ensemble) throws IOException {
        this.ensemble = ensemble;
        for (Member member : ensemble.members()) {
            Path home = member.directory();
            Files.createSymbolicLink(
                    home.resolve("bin"), Archive.unpackedOnce().resolve("bin").toAbsolutePath());
            Files.createSymbolicLink(home.resolve("conf"), Path.of("."));
            Files.writeString(home.resolve("zookeeper-env.sh"), """
                    export ZOOPIDFILE='%s' ZOO_LOG_DIR='%s'
                    export JMXPORT=%d JMXHOSTNAME=127.0.0.1
                    """.formatted(
                            pidFile(member), home.resolve("logs"), Ports.reserve()));
            Files.writeString(home.resolve("java.env"), """
                    ZK_SERVER_HEAP=192
                    SERVER_JVMFLAGS="$SERVER_JVMFLAGS -Xlog:gc:file=gc.log -Dcom.sun.management.jmxremote.host=127.0.0.1"
                    """);
        }
    }

    private static Path pidFile(Member member) {
        return member.directory().resolve("server.pid");
    }

    /// A command line on one machine. The example hosts, ports, directories and `ID` are replaced by the test's.
    Command command(Member member, String line) {
        String here = line.replace("/var/lib/quorate", member.dataDirectory().toString())
                .replace("/etc/quorate", member.directory().toString())
                .replace("localhost:8080", "127.0.0.1:" + member.adminPort())
                .replaceAll(" ID\\b", " " + member.id());
        for (Member other : ensemble.members()) {
            here = here.replace("zk" + other.id() + ":2181", other.address())
                    .replace("server.%d=zk%d:2888:3888".formatted(other.id(), other.id()), other.line());
        }
        assertThat(here).as("an address that is not the test's").doesNotContainPattern("zk\\d|:(2181|8080)\\b");
        return Flavor.withTestJvmFlags(Command.of("bash", "-o", "pipefail", "-c", here))
                .with("ZOOCFGDIR", member.directory().resolve("conf").toString())
                .with("PATH", member.directory().resolve("bin") + ":" + System.getenv("PATH"))
                .in(member.directory());
    }

    /// Starts a server with `zkServer.sh`.
    void start(Member member) {
        String _ = command(member, "bin/zkServer.sh start").run().succeeded();
    }

    /// The process that `zkServer.sh` has started, if it runs.
    Optional<ProcessHandle> process(Member member) {
        try {
            String pid = Files.readString(pidFile(member));
            String config = member.directory().resolve("conf/zoo.cfg").toString();
            // The server may have ended, and its id may belong to another process now.
            return ProcessHandle.of(Long.parseLong(pid))
                    .filter(process -> Command.of("ps", "-ww", "-o", "args=", "-p", pid)
                            .in(member.directory())
                            .run()
                            .out()
                            .contains(config));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// Kills the server, however it was started.
    void kill(Member member) {
        member.kill();
        process(member).ifPresent(ProcessHandle::destroyForcibly);
        Eventually.holds(member + " has ended", () -> process(member).isEmpty());
    }

    static boolean serves(Member member) {
        return Srvr.ask(member.clientPort()).isPresent();
    }

    /// Blocks until these servers serve, and one of them leads.
    void awaitServing(List<Member> members) {
        Eventually.holds(members + " serve", () -> {
            List<Srvr> replies = members.stream()
                    .flatMap(member -> Srvr.ask(member.clientPort()).stream())
                    .toList();
            return replies.size() == members.size()
                    && replies.stream().filter(reply -> reply.mode().leads()).count() == 1;
        });
    }

    /// Blocks until a server leads. `Ensemble.leader` does not know those that `zkServer.sh` has started.
    Member leader() {
        return Eventually.yields(
                "a server leads",
                () -> ensemble.members().stream()
                        .filter(member -> Srvr.ask(member.clientPort()).stream()
                                .anyMatch(reply -> reply.mode().leads()))
                        .findFirst());
    }

    /// Asserts that each server shows this tree.
    void assertEachHas(TreeImage wanted) {
        for (Member member : ensemble.members()) {
            Eventually.passes(
                    member + " has the tree",
                    () -> assertThat(TreeImage.through(member).differences(wanted))
                            .isEmpty());
        }
    }

    @Override
    public void close() {
        ensemble.members().forEach(this::kill);
    }
}
