package io.quorate.acceptance.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.released.ReleaseBuild;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// The soak, with the properties `soak.minutes` and `soak.seed`; and proof that it notices real damage.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class SoakTest extends OnTestbed {
    @Test
    void everyPromiseHoldsAndNoResourceGrows() throws Exception {
        long seed = Long.parseLong(System.getProperty("soak.seed", "1"));
        Duration length = Duration.ofMinutes(Integer.parseInt(System.getProperty("soak.minutes", "5")));
        new Soak(testbed, seed, length).run(ReleaseBuild.last().home());
    }

    @Test
    void lostWritesAndAnUnexpectedExitAreNoticed() throws Exception {
        var steps = new Steps(testbed, new Servers(testbed, 1), Archive.unpackedOnce());
        Member server = steps.servers.ensemble.member(2);
        TreeImage _ = steps.pauseAndCheck();
        byte[] snapshot = steps.backups.snapshot(server);
        steps.load.resume();
        TreeImage _ = steps.pauseAndCheck();

        steps.load.allowExpiries();
        steps.backups.restoreSnapshot(server, snapshot);

        TreeImage rolledBack = steps.servers.commonTree();
        assertThatThrownBy(() -> steps.load.verify(rolledBack)).hasMessageContaining("acknowledged writes are lost");
        assertThatThrownBy(steps.load::resume).hasMessageContaining("acknowledged writes are lost");

        server.kill();
        assertThat(steps.servers.problems()).containsExactly("server 2 has exited with code 137");
    }
}
