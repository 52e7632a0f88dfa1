package io.quorate.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.configuration.TestConfigs;
import io.quorate.runtime.lifecycle.ComponentStartException;
import io.quorate.storage.ForwardingDisk;
import io.quorate.storage.RealDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AdminTokenTest {
    @TempDir
    Path directory;

    private AdminToken open(String settings) throws Exception {
        return AdminToken.open(
                TestConfigs.read(directory, "clientPort=0\n" + settings, new Properties()), new RealDisk());
    }

    @Test
    void theTokenIsDurableBeforeItHasItsNameAndOnlyItsOwnerReadsIt() throws IOException {
        List<String> steps = new ArrayList<>();
        Path file = directory.resolve("admin.token");
        AdminToken.write(file, "abc", new ForwardingDisk(new RealDisk()) {
            @Override
            public void writeSynced(Path written, byte[] content) throws IOException {
                super.writeSynced(written, content);
                steps.add("sync the file");
            }

            @Override
            public void rename(Path from, Path to) throws IOException {
                super.rename(from, to);
                steps.add("rename");
            }

            @Override
            public void syncDirectory(Path synced) {
                steps.add("sync the directory");
            }
        });

        assertThat(steps).containsExactly("sync the file", "rename", "sync the directory");
        assertThat(file).hasContent("abc");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void anUnusableTokenStopsOnlyAServerWhosePortNeedsIt() throws Exception {
        Path file = Files.writeString(directory.resolve("admin.token"), "\n");
        assertThat(open("").matches("")).isFalse();
        assertThatThrownBy(() -> open("admin.tokenPath=" + file)).isInstanceOf(ComponentStartException.class);
    }

    @Test
    void aByteOrderMarkIsNoPartOfTheToken() throws Exception {
        Files.writeString(directory.resolve("admin.token"), "\uFEFFabc\r\n");
        assertThat(open("").matches("abc")).isTrue();
    }
}
