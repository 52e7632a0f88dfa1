package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(OS.WINDOWS)
final class RestrictedFilesTest {
    @TempDir
    Path directory;

    private static String modeOf(Path path) throws IOException {
        return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") % (1 << 12));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherUsersCanOpenNothingThatADiskCreates(boolean writesDirectly) throws IOException {
        Disk disk = new RealDisk(writesDirectly);
        Path files = directory.resolve("data/version-2");
        disk.createDirectories(files);
        disk.createLog(files.resolve("log.1")).close();
        disk.writeSynced(files.resolve("snapshot.0"), new byte[1]);

        assertThat(modeOf(files)).matches("7.0");
        assertThat(modeOf(files.resolve("log.1"))).matches("6.0");
        assertThat(modeOf(files.resolve("snapshot.0"))).matches("6.0");
        assertThat(modeOf(directory.resolve("data"))).isEqualTo(modeOf(Files.createDirectory(files.resolve("usual"))));
    }

    @Test
    void anOldDirectoryIsClosedOnce() throws IOException {
        Files.setAttribute(directory, "unix:mode", Integer.parseInt("755", 8));
        assertThat(RestrictedFiles.restrict(directory)).isTrue();
        assertThat(modeOf(directory)).matches("7.0");
        assertThat(RestrictedFiles.restrict(directory)).isFalse();
    }

    @Test
    void aDirectoryThatWasOpenedToAllWritersStaysOpen() throws IOException {
        Files.setAttribute(directory, "unix:mode", Integer.parseInt("777", 8));
        assertThat(RestrictedFiles.restrict(directory)).isFalse();
        assertThat(modeOf(directory)).isEqualTo("777");
    }

    /// A zip file has no Unix permissions, like a disk of Windows.
    @Test
    void aFileSystemWithoutPermissionsWorks() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
            Path file = zip.getPath("/export");
            try (var out = RestrictedFiles.create(file)) {
                out.write('x');
            }
            assertThat(RestrictedFiles.restrict(file)).isFalse();
            assertThat(Files.readString(file)).isEqualTo("x");
        }
    }
}
