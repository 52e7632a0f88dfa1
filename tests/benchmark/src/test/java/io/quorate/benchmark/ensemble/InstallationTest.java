package io.quorate.benchmark.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InstallationTest {
    @TempDir
    Path temporary = Path.of("");

    private void file(String directory, String name) throws Exception {
        Files.writeString(Files.createDirectories(temporary.resolve(directory)).resolve(name), name);
    }

    @Test
    void anOlderCheckoutIsLaidOutAsADistribution() throws Exception {
        file("checkout", "quorate");
        file("checkout/dist/src/main/bin", "java.sh");
        file("launch/lib-7", "core.jar");
        Path home = Installation.of(
                temporary.resolve("checkout"), temporary.resolve("launch/lib-7"), temporary.resolve("home"));
        assertThat(home.resolve("bin/quorate")).exists();
        assertThat(home.resolve("bin/java.sh")).exists();
        // The copy survives a rebuild.
        Files.delete(temporary.resolve("launch/lib-7/core.jar"));
        assertThat(home.resolve("lib/core.jar")).hasContent("core.jar");
    }

    @Test
    void theShippedScriptIsPreferredToTheTopLevelOne() throws Exception {
        file("checkout/dist/src/main/bin", "quorate");
        Files.writeString(temporary.resolve("checkout/quorate"), "builds the checkout");
        file("lib", "core.jar");
        Path home = Installation.of(temporary.resolve("checkout"), temporary.resolve("lib"), temporary.resolve("home"));
        assertThat(home.resolve("bin/quorate")).hasContent("quorate");
    }

    @Test
    void aCopiedCacheIsWrittenAgainInItsNewPlace() throws Exception {
        file("lib", "quorate.aot");
        Path script = Files.createDirectories(temporary.resolve("checkout/dist/src/main/bin"))
                .resolve("quorate");
        Files.writeString(script, "#!/bin/sh\nprintf %s \"$1\" >lib/quorate.aot\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Path home = Installation.of(temporary.resolve("checkout"), temporary.resolve("lib"), temporary.resolve("home"));
        assertThat(home.resolve("lib/quorate.aot")).hasContent("rehearse");
    }

    @Test
    void aDistributionIsUsedUnchanged() throws Exception {
        file("distribution/bin", "quorate");
        Path home = temporary.resolve("distribution");
        assertThat(Installation.of(home, home.resolve("lib"), temporary.resolve("unused")))
                .isEqualTo(home.toAbsolutePath());
    }
}
