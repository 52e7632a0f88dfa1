package io.quorate.acceptance.life;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The directories of ensembles that were killed under steady writes. Each has top-level znodes with its name.
final class SourceDirectories {
    static final Map<String, String> SETTINGS = Map.of("preAllocSize", "64");

    private final Testbed testbed;
    private final Map<String, Ensemble> sources = new HashMap<>();

    SourceDirectories(Testbed testbed) throws Exception {
        this.testbed = testbed;
        add("zookeeper", 3, Flavor.APACHE);
        add("zookeeperAlone", 1, Flavor.APACHE);
        add("own", 3, Flavor.QUORATE);
        add("other", 3, Flavor.QUORATE);
        add("standalone", 1, Flavor.QUORATE);
    }

    static Ensemble withSeparateLogs(Ensemble ensemble) throws IOException {
        for (Member member : ensemble.members()) {
            member.setDirectories(member.dataDirectory(), member.directory().resolve("log"));
        }
        return ensemble.asProcesses();
    }

    static Path logsOf(Member member) {
        return member.directory().resolve("log/version-2");
    }

    private void add(String name, int servers, Flavor flavor) throws Exception {
        Ensemble ensemble =
                withSeparateLogs(testbed.ensemble(servers, flavor, SETTINGS)).start();
        sources.put(name, ensemble);
        for (Member member : name.equals("own") ? ensemble.members() : List.<Member>of()) {
            StockClient.createThrough(member, "/own-" + member.id());
            member.stop();
            copy(member.versionTwo(), older(member).resolve("data"));
            copy(logsOf(member), older(member).resolve("log"));
            ensemble.start();
        }
        if (name.equals("own")) {
            // So server 3 has the newest history.
            ensemble.stop();
            ensemble.startLedBy(3);
        }
        StockClient.createThrough(ensemble.member(1), "/" + name + "-damaged");
        int _ = SteadyWrites.killDuring(ensemble, "/" + name + "-last");
    }

    private Path older(Member member) {
        return testbed.directory().resolve("older-" + member.id());
    }

    /// Replaces the directories of a stopped server.
    void fill(Member member, String state) throws IOException {
        Testbed.remove(member.versionTwo());
        Testbed.remove(logsOf(member));
        switch (state) {
            case "empty", "absent" -> {}
            case "older" -> {
                copy(older(member).resolve("data"), member.versionTwo());
                copy(older(member).resolve("log"), logsOf(member));
            }
            case "neighbor" -> copy("own", member.id() + 1, member);
            case "logsDeleted", "logsReplaced" -> {
                fill(member, "own");
                member.data().snapshots().forEach(DataFiles::remove);
                logs(member).forEach(DataFiles::remove);
                if (state.equals("logsReplaced")) {
                    copy(older(member).resolve("data"), member.versionTwo());
                    copy(older(member).resolve("log"), logsOf(member));
                }
            }
            case "noLogDirectory" -> {
                fill(member, "own");
                Testbed.remove(logsOf(member));
            }
            case "damaged" -> {
                fill(member, "own");
                for (Path log : logs(member)) {
                    DataFiles.replace(log, Files.readString(log, ISO_8859_1).replace("own-damaged", "own-DAMAGED"));
                }
            }
            default -> copy(state, member.id(), member);
        }
        // On a real machine, the path of the log stays the same.
        Path location = member.versionTwo().resolve("logLocation");
        if (Files.exists(location)) {
            Files.writeString(location, logsOf(member) + "\n");
        }
    }

    private static List<Path> logs(Member member) {
        return new DataFiles(member.directory().resolve("log")).logs();
    }

    private void copy(String source, int id, Member to) throws IOException {
        List<Member> members =
                Objects.requireNonNull(sources.get(source), source).members();
        Member from = members.get((id - 1) % members.size());
        copy(from.versionTwo(), to.versionTwo());
        copy(logsOf(from), logsOf(to));
    }

    /// Leaves the files that exist.
    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                if (!Files.exists(to.resolve(file.getFileName()))) {
                    Files.copy(file, to.resolve(file.getFileName()));
                }
            }
        }
    }
}
