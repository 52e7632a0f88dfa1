package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// The JVM options of a server, as `print-cmd` shows them.
final class JvmFlagsTest extends OnTestbed {
    private Command command(Path configuration) {
        return Command.of(Archive.unpackedOnce().resolve("bin/zkServer.sh").toString(), "print-cmd")
                .with("ZOOCFGDIR", configuration.toString())
                .in(testbed.directory());
    }

    /// JDK-8380060: with that flag, copies of arrays can begin with zeros.
    @Test
    void noFlagPutsDataAtRisk() {
        assertThat(command(testbed.directory()).run().succeeded()).doesNotContain("UseCompactObjectHeaders");
    }

    /// JDK-8388703: cached machine code may be for another processor.
    @Test
    void noMachineCodeIsTakenFromTheCache() {
        if (Runtime.version().feature() < 27) {
            assertThat(command(testbed.directory()).onTestJdk().run().succeeded())
                    .contains(" -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching ");
        }
    }

    @Test
    void filesFromEditorsOfWindowsCountAsCleanOnes() throws IOException {
        write("java.env", "\u00ef\u00bb\u00bfexport SERVER_JVMFLAGS=\"-Da=1 \\\r\n -Db=2\"\r\n");
        write("zookeeper-env.sh", "if true; then\r\n  ZOO_LOG_DIR=/there\r\nfi\r\n");
        assertThat(command(testbed.directory()).run().succeeded())
                .contains(" -Da=1 -Db=2 ", "-Dzookeeper.log.dir=/there ")
                .doesNotContain("\\r");
    }

    private void write(String name, String bytes) throws IOException {
        Files.writeString(testbed.directory().resolve(name), bytes, StandardCharsets.ISO_8859_1);
    }

    @Test
    void aFileThatBashCannotReadIsNamed() throws IOException {
        write("java.env", "\u00ff\u00fea\0=\0b\0");
        Command.Outcome outcome = command(testbed.directory()).run();
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err())
                .isEqualTo(testbed.directory()
                        + "/java.env is saved as UTF-16, which bash cannot read: save it as UTF-8.\n");
    }
}
