package io.quorate.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.LocalFiles;
import io.quorate.doctor.findings.Finding;
import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Repair;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.probe.Probe;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.runtime.disk.TreeRecovery;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The directories of one server, written by our storage on a real disk, for a test to damage.
final class ServerFiles {
    private static final StorageSettings SETTINGS =
            new StorageSettings(0, 0, false, 500, 4 << 20, true, true, false, SnapshotForm.PLAIN);

    final Path data;
    final Path files;

    ServerFiles(Path data) {
        this.data = data;
        this.files = data.resolve("version-2");
    }

    /// Locks the directory, as a running server does.
    DataDirectory open() {
        return DataDirectory.open(new RealDisk(), data, data, SETTINGS);
    }

    private static TreeRecovery loader() {
        return new TreeRecovery(TtlForms.MARKED);
    }

    /// Logs a create for each counter into a file of their own, in an epoch that has been promised
    /// and adopted.
    ServerFiles txns(long epoch, long from, long to) {
        return txns(epoch, from, to, 0);
    }

    /// The same, with so many bytes of data more.
    ServerFiles txns(long epoch, long from, long to, int dataBytes) {
        try (DataDirectory directory = open()) {
            var _ = directory.load(loader());
            directory.epochs().save(epoch, epoch);
            for (long counter = from; counter <= to; counter++) {
                Zxid zxid = Zxid.of(epoch, counter);
                var header = new TxnHeader(new SessionId(1), 1, zxid, 1_700_000_000_000L);
                byte[] bytes = ("data of " + zxid + "x".repeat(dataBytes)).getBytes(StandardCharsets.UTF_8);
                var create = new Txn.Create(OpCode.CREATE, "/t" + zxid, bytes, Acl.OPEN, false, -1, 0);
                directory.log().append(TxnCodec.toLogged(header, create, null));
            }
            Zxid _ = directory.log().flush();
        }
        return this;
    }

    ServerFiles snapshot() {
        try (DataDirectory directory = open()) {
            Tree tree = directory.load(loader()).state();
            directory.writeSnapshot(tree);
        }
        return this;
    }

    /// What the server has said about its epochs.
    ServerFiles epochs(String accepted, String current) throws IOException {
        write("acceptedEpoch", accepted);
        write("currentEpoch", current);
        return this;
    }

    Path write(String name, String content) throws IOException {
        return Files.writeString(files.resolve(name), content);
    }

    Path file(String name) {
        return files.resolve(name);
    }

    /// Inverts one byte.
    void damage(String name, long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(file(name).toFile(), "rw")) {
            file.seek(offset);
            int before = file.read();
            file.seek(offset);
            file.write(before ^ 0xFF);
        }
    }

    void cut(String name, long sizeBytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(file(name).toFile(), "rw")) {
            file.setLength(sizeBytes);
        }
    }

    /// The files, by name, without those that only a running server uses.
    List<String> names() throws IOException {
        return LocalFiles.list(files).stream()
                .map(path -> String.valueOf(path.getFileName()))
                .filter(name -> !name.equals("quorate.lock"))
                .toList();
    }

    Findings run() throws InterruptedException {
        return run(ConfiguredServer.of(data, null));
    }

    static Findings run(ConfiguredServer... configurations) throws InterruptedException {
        return Doctor.examine(Arrays.asList(configurations), OptionalLong.empty(), List.of(), Probe.PLAIN)
                .findings();
    }

    /// Does everything that was offered.
    static void repair(Findings findings) throws IOException {
        for (Finding finding : findings.all()) {
            Repair repair = finding.repair();
            if (repair != null) {
                repair.apply("doctor-now");
            }
        }
    }

    /// What was found, in short: how bad it is, the last part of where, and the sentence.
    static List<String> sentences(Findings findings) {
        return findings.all().stream()
                .map(finding -> finding.severity().word() + " "
                        + finding.where().substring(finding.where().lastIndexOf('/') + 1) + ": " + finding.what())
                .toList();
    }

    /// Asserts that a sentence fits `pattern`, in which `*` stands for any text.
    static Consumer<String> like(String pattern) {
        return line -> assertThat(line).matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
    }
}
