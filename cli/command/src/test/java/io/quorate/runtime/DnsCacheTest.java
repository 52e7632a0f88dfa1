package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DnsCacheTest {
    /// Prints for how many seconds a server's JVM caches known and unknown names.
    static final class Policy {
        private Policy() {}

        static void main() throws ReflectiveOperationException {
            Class.forName(ServerMain.class.getName());
            Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
            System.out.println(policy.getMethod("get").invoke(null) + " and "
                    + policy.getMethod("getNegative").invoke(null));
        }
    }

    @Test
    void theCacheIsShortAlthoughTheLoggerLooksUpTheHost(@TempDir Path directory) throws IOException {
        Path logback = Files.writeString(
                directory.resolve("logback.xml"),
                "<configuration><property name=\"host\" value=\"${HOSTNAME}\"/></configuration>");
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");

        String printed = Command.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-exports=java.base/sun.net=ALL-UNNAMED",
                        "-Dlogback.configurationFile=" + logback,
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Policy.class.getName())
                .run()
                .succeeded();

        assertThat(printed.lines()).contains("3 and 3");
    }
}
