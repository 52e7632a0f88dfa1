package io.quorate.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ServerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MigrationPlanTest {
    @TempDir
    Path temporary = Path.of("");

    private MigrationPlan plan(String text) throws IOException {
        return MigrationPlan.read(Files.writeString(temporary.resolve("plan"), text));
    }

    @Test
    void commandsAreFilledInAndThoseOfOneServerComeFirst() throws Exception {
        MigrationPlan plan = plan("""
                server.2=zk2:2182
                server.1=zk1
                server.2.config=zk2.cfg
                apache.stop=ssh {host} stop {id} {port} {config}
                server.1.apache.stop=systemctl stop zookeeper
                """);
        assertThat(plan.servers()).extracting(MigrationPlan.Planned::id).containsExactly(1L, 2L);
        assertThat(plan.servers().getFirst().address()).isEqualTo(new ServerAddress("zk1", 2181));
        assertThat(plan.command(plan.servers().getFirst(), "apache.stop")).isEqualTo("systemctl stop zookeeper");
        assertThat(plan.command(plan.servers().getLast(), "apache.stop"))
                .isEqualTo("ssh zk2 stop 2 2182 " + temporary.resolve("zk2.cfg"));
        assertThat(plan.without("quorate.start")).containsExactly(1L, 2L);
        assertThat(plan.without("apache.stop")).isEmpty();
    }

    @Test
    void aServerThatACheckoutStartsReadsTheJavaEnvBesideItsConfiguration() throws Exception {
        Path file = Files.writeString(temporary.resolve("zoo.cfg"), "clientPort=2181\ndataDir=" + temporary);

        MigrationPlan plan = LocalPlan.of(List.of(file), null, false);

        assertThat(plan.command(plan.servers().getFirst(), "quorate.start"))
                .startsWith("ZOOCFGDIR=" + temporary + " nohup quorate server " + file);
    }

    @Test
    void aLineThatMeansNothingIsNamed() {
        assertThatThrownBy(() -> plan("server.1=zk1\napache.halt=x\n"))
                .hasMessageContaining("has a line 'apache.halt'");
        assertThatThrownBy(() -> plan("# nothing\n")).hasMessageContaining("names no server");
        assertThatThrownBy(() -> plan("server.1=zk1:x\n")).hasMessageContaining("'zk1:x'");
    }

    @Test
    void aDraftIsAPlan() throws Exception {
        MigrationPlan plan = plan("server.1=zk1\nserver.2=[::1]:2182\n");
        MigrationPlan again = plan(String.join("\n", PlanDraft.lines(plan)));
        assertThat(again.servers()).isEqualTo(plan.servers());
        for (Direction direction : Direction.values()) {
            assertThat(again.without(direction.stop())).isEmpty();
            assertThat(again.without(direction.start())).isEmpty();
        }
    }

    @Test
    void theJournalRemembersWhoWasBeingReplacedUntilAllIsDone() throws Exception {
        MigrationPlan plan = plan("server.1=zk1\nserver.2=zk2\n");
        MigrationPlan.Planned one = plan.servers().getFirst();
        MigrationPlan.Planned two = plan.servers().getLast();
        Path file = temporary.resolve("state");
        MigrationState state = new MigrationState(file, Direction.TO_QUORATE);
        state.note(one, MigrationState.Progress.DONE);
        state.note(two, MigrationState.Progress.STARTING);

        MigrationState again = new MigrationState(file, Direction.TO_QUORATE);
        assertThat(again.isAt(one, MigrationState.Progress.DONE)).isTrue();
        assertThat(again.isAt(two, MigrationState.Progress.STARTING)).isTrue();
        assertThat(again.isReversed()).isFalse();

        MigrationState back = new MigrationState(file, Direction.BACK);
        assertThat(MigrationState.Progress.values()).noneMatch(progress -> back.isAt(one, progress));
        assertThat(back.isAt(two, MigrationState.Progress.STARTING)).isTrue();
        assertThat(back.isReversed()).isTrue();
        back.close();
        assertThat(file).doesNotExist();
    }
}
