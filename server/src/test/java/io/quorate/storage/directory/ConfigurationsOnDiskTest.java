package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ServerId;
import io.quorate.runtime.disk.MembershipFiles;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.memory.DiskOperation;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.MalformedConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ConfigurationsOnDiskTest {
    private static final Path DIRECTORY = Path.of("/conf");
    private static final Path FILE = DIRECTORY.resolve("zoo.cfg");

    private final FaultyDisk disk = new FaultyDisk();

    /// The disk fails after the new file is renamed, but before the directory is synced.
    @Test
    void configReadAtStartupSurvivesAPowerFailure() throws IOException, MalformedConfigException {
        disk.createDirectories(DIRECTORY);
        disk.put(FILE, "reconfigEnabled=true\n".getBytes(StandardCharsets.ISO_8859_1));
        files().save(configured("100000001"));
        String before = text();

        // The directory is synced after the dynamic config file and after zoo.cfg; each takes five
        // operations.
        disk.failFromOperation(6, Set.of(DiskOperation.SYNC_DIRECTORY));
        assertThatThrownBy(() -> files().save(configured("100000002"))).isInstanceOf(StorageFailure.class);
        disk.restartProcess();
        disk.failFromOperation(Long.MAX_VALUE, Set.of());
        assertThat(text()).isNotEqualTo(before).contains("100000002");

        files().syncDirectory();
        disk.crash(new SplittableRandom(1), FaultyDisk.Unsynced.LOST);
        assertThat(text()).contains("100000002");
    }

    private MembershipFiles files() {
        return new MembershipFiles(disk, new ServerId(1), FILE);
    }

    private String text() {
        return new String(disk.contentOf(FILE), StandardCharsets.ISO_8859_1);
    }

    private static Configurations configured(String version) throws MalformedConfigException {
        return Configurations.of(ConfigLines.parse("server.1=h1:2881:3881:participant;2181\nversion=" + version));
    }
}
