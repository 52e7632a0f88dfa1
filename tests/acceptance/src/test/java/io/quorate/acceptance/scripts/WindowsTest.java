package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs `WindowsTour` on Windows' Java under Wine, with the code page of a Chinese Windows.
@Tag("long")
final class WindowsTest extends OnTestbed {
    /// `./check long` installs it there.
    private static final Path JAVA = Path.of("/opt/conda-windows-jdk/Library/lib/jvm/bin/java.exe");

    @Test
    void theTutorialAndTheCommandsForDevelopersWork() throws Exception {
        assumeTrue(Files.exists(JAVA), "No " + JAVA);
        Path folder = testbed.directory().toAbsolutePath();
        Files.copy(
                Path.of(Archive.file().toString().replace(".tar.gz", "-windows.zip")), folder.resolve("quorate.zip"));
        Files.copy(Archive.TARGET.resolve("test-classes/WindowsTour.java"), folder.resolve("WindowsTour.java"));
        Path kit = Files.createDirectory(folder.resolve("kit"));
        String ending = Archive.file().getFileName().toString().replaceAll("quorate(.*).tar.gz", "$1.jar");
        Files.copy(Archive.CHECKOUT.resolve("testkit/api/target/quorate-test" + ending), kit.resolve("api.jar"));
        Files.copy(
                Archive.CHECKOUT.resolve("testkit/server/target/quorate-test-server" + ending),
                kit.resolve("server.jar"));
        String _ = Command.of("localedef", "-i", "zh_CN", "-f", "UTF-8", folder + "/zh_CN.UTF-8")
                .run()
                .succeeded();
        String prefix = folder + "/wine";
        Path log = folder.resolve("tour.log");

        Process tour = Command.of(
                        "wine",
                        JAVA.toString(),
                        "WindowsTour.java",
                        "quorate.zip",
                        "tour",
                        "" + Ports.reserveForUp(3),
                        "kit")
                .in(folder)
                .with("WINEPREFIX", prefix)
                .with("WINEDEBUG", "-all")
                .with("LOCPATH", folder.toString())
                .with("LC_ALL", "zh_CN.UTF-8")
                .startWithLog(log);
        try {
            boolean _ = tour.waitFor(10, TimeUnit.MINUTES);
        } finally {
            var _ = Command.of("wineserver", "-k").with("WINEPREFIX", prefix).run();
            var _ = Command.of("wineserver", "-w").with("WINEPREFIX", prefix).run();
            // It has links to the root and the home directory, which must not be kept with the logs of a failure.
            var _ = Command.of("rm", "-rf", prefix).run();
        }

        assertThat(log).content(StandardCharsets.ISO_8859_1).contains("All steps passed with the code page GBK.");
    }
}
