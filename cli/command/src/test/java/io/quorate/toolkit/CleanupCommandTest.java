package io.quorate.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.LocalFiles;
import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CleanupCommandTest {
    @TempDir
    Path data;

    private long counter;

    @BeforeEach
    void writeALog() {
        try (DataDirectory directory = open()) {
            StorageWork.recover(directory);
            directory.epochs().save(1, 1);
            for (int i = 0; i < 8; i++) {
                create(directory, "/a" + i);
            }
            directory.log().flush();
        }
    }

    private DataDirectory open() {
        return DataDirectory.open(new RealDisk(), data, data, StorageSettings.defaults());
    }

    private void create(DataDirectory directory, String path) {
        var header = new TxnHeader(new SessionId(1), 0, Zxid.of(1, ++counter), 0);
        var create = new Txn.Create(OpCode.CREATE, path, new byte[0], Acl.OPEN, false, (int) counter, 0);
        directory.log().append(TxnCodec.toLogged(header, create, null));
    }

    private CommandRun cleanUp(String retain) {
        return CommandRun.of(new CleanupCommand(), "-n", retain, "--data", data);
    }

    @Test
    void aCleanupKeepsWhatAStartNeeds() throws Exception {
        assertThat(cleanUp("2").refused()).startsWith("count should be greater than or equal to 3");
        List<Path> before = files();
        assertThat(cleanUp("3").exitCode()).isZero();
        assertThat(files()).isEqualTo(before);
        try (DataDirectory directory = open()) {
            for (int i = 0; i < 5; i++) {
                var tree = StorageWork.recover(directory).tree();
                assertThat(directory.writeSnapshot(tree)).isTrue();
                create(directory, "/s" + i);
                directory.log().roll();
            }
        }
        assertThat(cleanUp("3").succeeded())
                .contains("Removing file: ", "snapshot.0", "log.100000009")
                .doesNotContain("log.10000000a");
        assertThat(files().stream().filter(file -> file.toString().contains("snapshot.")))
                .hasSize(3);
        try (DataDirectory directory = open()) {
            assertThat(StorageWork.recover(directory).tree().find("/s4")).isNotNull();
        }
    }

    private List<Path> files() throws Exception {
        return LocalFiles.list(data.resolve("version-2"));
    }
}
