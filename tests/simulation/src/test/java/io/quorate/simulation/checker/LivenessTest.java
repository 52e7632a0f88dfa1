package io.quorate.simulation.checker;

import static io.quorate.simulation.checker.ScriptedEnsemble.LEADER;
import static io.quorate.simulation.checker.ScriptedEnsemble.ONE;
import static io.quorate.simulation.checker.ScriptedEnsemble.TWO;
import static io.quorate.simulation.report.Violations.assertViolates;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Status;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import java.util.List;
import org.junit.jupiter.api.Test;

class LivenessTest {
    private final ScriptedEnsemble ensemble = ScriptedEnsemble.serving();

    private record View(ServerId id, boolean isUp) implements ServerView {
        @Override
        public Status status() {
            throw new IllegalStateException("not used by this test");
        }

        @Override
        public Tree tree() {
            throw new IllegalStateException("not used by this test");
        }

        @Override
        public Configurations configurations() {
            throw new IllegalStateException("not used by this test");
        }

        @Override
        public long localNanos() {
            return 0;
        }
    }

    @Test
    void anUndamagedServerMustBeUp() {
        ensemble.crash(ONE);
        List<View> views = List.of(new View(ONE, false), new View(TWO, true), new View(LEADER, true));
        assertViolates(Guarantee.I_LIVENESS, () -> ensemble.checker.ended(views));
    }

    @Test
    void thereIsALeaderAtTheEnd() {
        ensemble.startElection();
        List<View> views = List.of(new View(ONE, true), new View(TWO, true), new View(LEADER, true));
        assertViolates(Guarantee.I_LIVENESS, () -> ensemble.checker.ended(views));
    }

    @Test
    void inTheEndOnlyOneLeads() {
        ensemble.emit(ONE, new Effect.StateChanged(ServerState.LOOKING, "looking"));
        ensemble.emit(ONE, new Effect.StateChanged(ServerState.LEADING, "leading - discovery"));
        ensemble.save(ONE, 2, 1);
        ensemble.save(ONE, 2, 2);
        ensemble.establish(ONE);
        List<View> views = List.of(new View(ONE, true), new View(TWO, true), new View(LEADER, true));
        assertViolates(Guarantee.I_LIVENESS, () -> ensemble.checker.ended(views));
    }
}
