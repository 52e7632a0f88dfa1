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
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The JVM options that the scripts choose, and those of users.
final class JvmFlagsTest extends OnTestbed {
    private Command command(Path configuration) {
        return Command.of(Archive.unpackedOnce().resolve("bin/zkServer.sh").toString(), "print-cmd")
                .with("ZOOCFGDIR", configuration.toString())
                .in(testbed.directory());
    }

    private Command script(String flags, String name, Object... arguments) {
        // The options of the tests would choose a collector, and hide unknown options.
        return testbed.script(name, arguments)
                .with("SERVER_JVMFLAGS", ProcessReaper.MARKER + " -Dzookeeper.admin.enableServer=false")
                .with("CLIENT_JVMFLAGS", "")
                .with("ZOOCFGDIR", testbed.directory().toString())
                .with("JVMFLAGS", flags);
    }

    @Test
    @Tag("long")
    void everyScriptTakesOptionsOfJava8AndLeavesTheServersPortsAndFilesAlone() throws IOException {
        int port = Ports.reserve();
        write("zoo.cfg", "dataDir=data\nclientPortAddress=127.0.0.1\nclientPort=" + port);
        String flags = """
                -d64 -server -Xms1100m -Xshare:auto -XX:-UseG1GC -XX:+UseConcMarkSweepGC -XX:+UseParNewGC
                -XX:CMSInitiatingOccupancyFraction=70 -XX:PermSize=64m -XX:+UseCGroupMemoryLimitForHeap
                -Xloggc:gc.log -XX:+PrintGCDetails -XX:+PrintGCDateStamps -XX:+UseGCLogFileRotation
                -XX:NumberOfGCLogFiles=3 -XX:GCLogFileSize=1M --illegal-access=permit -Djava.ext.dirs=ext
                --add-modules java.xml.bind -Djava.security.manager=allow -XX:+UnlockCommercialFeatures
                -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:%d
                """.formatted(Ports.reserve());
        testbed.start(script(flags, "zkServer.sh", "start-foreground")).awaitServing(port);

        String more = flags + "-javaagent:exporter.jar=7071:rules.yml -Dcom.sun.management.jmxremote.port=" + port;
        for (Command command : List.of(
                script(more, "zkCli.sh", "-server", "127.0.0.1:" + port, "create", "/a"),
                script(more, "zkCleanup.sh", "-n", 3),
                script(more, "zkTxnLogToolkit.sh", "--help"))) {
            assertThat(command.run().succeeded()).doesNotContain("[gc");
        }
        assertThat(testbed.directory().resolve("gc.log")).content().contains("Using G1", "Heap Max Capacity: 1100M");
        assertThat(testbed.directory().resolve("gc.log.0")).doesNotExist();
        assertThat(script(flags, "zkServer.sh", "print-cmd").run().succeeded()).contains("filecount=3", "filesize=1M");
    }

    @ParameterizedTest
    @CsvSource({
        "CLIENT_JVMFLAGS, -XX:+UseParallelOldGC -Xms1g -Xloggc:missing/gc.log, Serial",
        "CLIENT_JVMFLAGS, -XX:+UseCompressedOops -XX:+DisableExplicitGC, Serial",
        "JAVA_TOOL_OPTIONS, -XX:MaxPermSize=64m -Xms300m -XX:+UseParallelGC, Parallel"
    })
    void onlyACollectorThatExistsReplacesTheDefault(String variable, String flags, String collector) {
        assertThat(script("-XX:+PrintCommandLineFlags", "quorate", "version")
                        .with(variable, flags)
                        .run()
                        .succeeded())
                .contains("-XX:+Use" + collector + "GC");
    }

    /// JDK-8380060: with that flag, copies of arrays can begin with zeros.
    @Test
    void noFlagPutsDataAtRisk() {
        assertThat(command(testbed.directory()).run().succeeded()).doesNotContain("UseCompactObjectHeaders");
    }

    /// JDK-8388703: cached machine code may be for another processor.
    @Test
    void noMachineCodeIsTakenFromTheCache() {
        assertThat(command(testbed.directory()).onTestJdk().run().succeeded())
                .contains(" -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching ");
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
