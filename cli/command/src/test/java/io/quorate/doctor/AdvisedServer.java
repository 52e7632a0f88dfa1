package io.quorate.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.LocalFiles;
import io.quorate.doctor.findings.Finding;
import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Repair;
import io.quorate.installation.ConfiguredServer;
import io.quorate.metrics.Measurements;
import io.quorate.model.Zxid;
import io.quorate.recover.RecoverCommand;
import io.quorate.runtime.disk.Startup;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.toolkit.CleanupCommand;
import io.quorate.tree.Tree;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A healthy standalone installation, and the steps with which an operator follows the doctor's advice on it.
final class AdvisedServer {
    /// A name for the home directory that advised commands must quote.
    static final String HOME = "Ann's $erver (old)";

    static final String TWO = "server.1=zk1:2888:3888 server.2=zk2:2888:3888";
    static final String THREE = TWO + " server.3=zk3:2888:3888";

    final Path home;
    final Path config;
    final ServerFiles files;

    private final List<AdvisedServer> others = new ArrayList<>();
    private @Nullable Finding selected;

    AdvisedServer(Path home, int id) throws IOException {
        this.home = home;
        files = new ServerFiles(Files.createDirectories(home.resolve("data")));
        config = Files.writeString(
                home.resolve("zoo.cfg"), Files.readString(Path.of("../../dist/src/main/conf/zoo_sample.cfg")));
        // With the port 0, the doctor does not look for a server on this machine's client port.
        set("clientPort=0 preAllocSize=64 dataDir=" + files.data);
        write("java.env", "ZK_SERVER_HEAP=600\n");
        write("data/myid", id + "\n");
    }

    /// Adds a server whose configuration the doctor compares with this one's.
    AdvisedServer addOther(int id) throws IOException {
        others.add(new AdvisedServer(home.resolve("other" + id), id));
        return others.getLast();
    }

    void write(String name, String text) throws IOException {
        Files.writeString(home.resolve(name), text);
    }

    /// @param settings `key=value`, separated by blanks
    void set(String settings) throws IOException {
        for (String setting : settings.split(" (?=[\\w.-]+=)", -1)) {
            remove(setting.substring(0, setting.indexOf('=')));
            Files.writeString(config, setting + "\n", StandardOpenOption.APPEND);
        }
    }

    void remove(String key) throws IOException {
        Files.write(
                config,
                Files.readAllLines(config).stream()
                        .filter(line -> !line.startsWith(key + "="))
                        .toList());
    }

    Findings examine() throws IOException, InterruptedException {
        List<ConfiguredServer> all = new ArrayList<>(List.of(ConfiguredServer.read(config, null, null)));
        for (AdvisedServer other : others) {
            all.add(ConfiguredServer.read(other.config, null, null));
        }
        return ServerFiles.run(all.toArray(ConfiguredServer[]::new));
    }

    /// Chooses the finding whose advice the next steps follow. Returns all findings.
    Findings select(String what) throws IOException, InterruptedException {
        Findings findings = examine();
        selected = findings.all().stream()
                .filter(finding -> finding.what().contains(what))
                .findFirst()
                .orElseThrow(() -> new AssertionError(what + " is not in " + ServerFiles.sentences(findings)));
        return findings;
    }

    String advice() {
        Finding finding = Objects.requireNonNull(selected);
        Repair repair = finding.repair();
        return repair == null ? finding.remedy() : repair.sentence();
    }

    /// The first group of each match in the advice.
    List<String> advised(String regex) {
        List<String> parts = Pattern.compile(regex)
                .matcher(advice())
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(parts).as("%s in: %s", regex, advice()).isNotEmpty();
        return parts;
    }

    /// Sets the first setting that the advice names.
    void setAdvised() throws IOException {
        set(advised("([\\w.]+=\\S*\\w)").getFirst());
    }

    void removeAdvised() throws IOException {
        remove(advised("Remove ([\\w.]*\\w)").getFirst());
    }

    void setAdvisedHeap() throws IOException {
        String before = Files.readString(home.resolve("java.env")).replaceAll("-Xmx\\w+", "");
        write(
                "java.env",
                before + "\n"
                        + advised("(ZK_SERVER_HEAP=\\d+) or \\w+ in java.env").getFirst());
    }

    /// The words of a command, as a real shell splits them.
    private static List<String> words(String command) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\n' " + command).start();
        try (BufferedReader words = shell.inputReader()) {
            return words.lines().toList();
        }
    }

    /// Runs the commands that the advice gives with arguments, in this JVM.
    void runAdvised() throws IOException {
        for (String command : advised("`(\\w+ [\\w-]+ [^`]+)`")) {
            List<String> words = words(command.replace("--myid N", "--myid 1"));
            List<String> arguments = words.subList(2, words.size());
            Path first = Path.of(arguments.getFirst());
            Path last = Path.of(arguments.getLast());
            switch (words.get(0) + " " + words.get(1)) {
                case "mkdir -p" -> Files.createDirectories(first);
                case "mv -n" -> Files.move(first, Files.isDirectory(last) ? last.resolve(first.getFileName()) : last);
                case "chmod 640" -> chmod(first, "rw-r-----");
                case "chmod 750" -> chmod(first, "rwxr-x---");
                case "quorate doctor" -> confirm(new DoctorCommand(), arguments);
                case "quorate recover" -> confirm(new RecoverCommand(), arguments);
                case "quorate cleanup" ->
                    assertThat(CommandRun.of(new CleanupCommand(), arguments.toArray())
                                    .exitCode())
                            .isZero();
                default -> throw new AssertionError("unknown command: " + command);
            }
        }
    }

    static void chmod(Path path, String permissions) throws IOException {
        Path _ = Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    private static void confirm(Object command, List<String> arguments) {
        var _ = CommandRun.of(
                        command,
                        Stream.concat(arguments.stream(), Stream.of("--yes")).toArray())
                .succeeded();
    }

    void repair() throws IOException {
        Objects.requireNonNull(Objects.requireNonNull(selected).repair()).apply("doctor-now");
    }

    void moveOut(String... names) throws IOException {
        for (String name : names) {
            Files.move(
                    files.file(name),
                    Files.createDirectories(home.resolve("out")).resolve(name));
        }
    }

    void putBack() throws IOException {
        for (Path file : LocalFiles.list(home.resolve("out"))) {
            Files.move(file, files.files.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    interface Running {
        void on(DataDirectory directory, Tree tree) throws Exception;
    }

    /// Loads the files with the server's own code, and keeps them locked during `running`.
    void start(Running running) throws Exception {
        var startup = new Startup(
                Objects.requireNonNull(ConfiguredServer.read(config, null, null).config()));
        try (DataDirectory directory = startup.open()) {
            running.on(directory, startup.recover(directory, new Measurements()).tree());
        }
    }

    /// Asserts that a start finds the znodes of the first `count` txns of epoch 1.
    void assertHasTxns(int count) throws Exception {
        start((_, tree) -> {
            for (int counter = 1; counter <= count; counter++) {
                assertThat(tree.find("/t" + Zxid.of(1, counter)))
                        .as("txn %s", counter)
                        .isNotNull();
            }
        });
    }
}
