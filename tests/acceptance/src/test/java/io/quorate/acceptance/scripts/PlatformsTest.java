package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Ports;
import io.quorate.harness.ProcessReaper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The tutorial with the shipped settings, on machines that differ from the one that builds.
@Tag("long")
final class PlatformsTest extends OnTestbed {
    private static final Path SCRIPTS = Archive.CHECKOUT.resolve("tests/acceptance/src/test/resources/platforms");
    private static final Path CACHE = Archive.TARGET.resolve("platforms").toAbsolutePath();
    private static final int PORTS = 9;

    @Test
    void onAMachineOf1Gb() throws Exception {
        Command machine = Command.of(SCRIPTS + "/on-small-machine", CACHE.toString(), archive());
        assertThat(outputOfPassed(machine.in(testbed.directory()))).containsPattern("User 0, 9\\d\\d MB");
    }

    @Test
    void onArm() throws Exception {
        Command onArm = tutorial(SCRIPTS, archive()).through(List.of(SCRIPTS + "/on-arm", CACHE.toString()));
        assertThat(outputOfPassed(onArm)).contains("MB, aarch64").containsPattern("epoll: [1-9]");
    }

    /// As on macOS.
    @Test
    void withoutEpoll() throws Exception {
        Command tutorial = tutorial(SCRIPTS, archive())
                .with("JVMFLAGS", ProcessReaper.MARKER + " -Dio.netty.transport.noNative=true");
        assertThat(outputOfPassed(tutorial)).contains("epoll: 0 mappings");
    }

    /// @param home outside the checkout, which another user may be unable to read
    @Test
    void asAUserWithoutRoot(@TempDir Path home) throws Exception {
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.copy(SCRIPTS.resolve("tutorial"), home.resolve("tutorial"));
        Path archive = Files.copy(Archive.file(), home.resolve("archive.tar.gz"));
        Command tutorial = tutorial(home, archive.toString()).in(home).with("HOME", home.toString());
        if (System.getProperty("user.name").equals("root")) {
            tutorial = tutorial.through(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        assertThat(outputOfPassed(tutorial)).containsPattern("User [1-9]");
    }

    private static String archive() {
        return Archive.file().toAbsolutePath().toString();
    }

    private Command tutorial(Path scripts, String archive) {
        List<String> words = new ArrayList<>(List.of("bash", scripts + "/tutorial", archive));
        for (int i = 0; i < PORTS; i++) {
            words.add(Integer.toString(Ports.reserve()));
        }
        return Command.of(words).in(testbed.directory()).with("JVMFLAGS", ProcessReaper.MARKER);
    }

    private String outputOfPassed(Command command) throws IOException, InterruptedException {
        Path log = testbed.directory().resolve("tutorial.log");
        Process process = command.startWithLog(log);
        try {
            boolean _ = process.waitFor(30, TimeUnit.MINUTES);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        String output = Files.readString(log, StandardCharsets.ISO_8859_1);
        assertThat(output).contains("The tutorial has passed.");
        return output;
    }
}
