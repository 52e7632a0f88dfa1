package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.storage.RealDisk;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RealDiskTest {
    private final RealDisk disk = new RealDisk();

    /// `/proc` answers a sync with EINVAL, as shared folders of virtual machines do.
    @Test
    @EnabledOnOs(OS.LINUX)
    void anUnsupportedDirectorySyncIsNotAFailure() {
        assertThatCode(() -> disk.syncDirectory(Path.of("/proc"))).doesNotThrowAnyException();
    }

    @Test
    void syncingAMissingDirectoryFails(@TempDir Path directory) throws Exception {
        Path gone = Files.createDirectory(directory.resolve("gone"));
        disk.syncDirectory(gone);
        Files.delete(gone);
        assertThatThrownBy(() -> disk.syncDirectory(gone)).isInstanceOf(NoSuchFileException.class);
    }
}
