package io.quorate.simulation.checker;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.DataLoss;
import io.quorate.simulation.world.Machine;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.simulation.world.World;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// I-REJOIN: servers go on from the best history only after a majority has lost data, and the first such choice leaves
/// out no committed txn that an intact voter has.
public final class RollCallChecker implements SimulationListener {
    private final World world;
    private final DataLoss losses;
    private final Runnable onWritesLost;
    private final Set<Zxid> committed = new HashSet<>();
    private Zxid lastCommitted = Zxid.ZERO;
    private boolean hasChosen;

    /// @param onWritesLost runs if the chosen history lacks txns that are or may be committed
    public RollCallChecker(World world, DataLoss losses, Runnable onWritesLost) {
        this.world = world;
        this.losses = losses;
        this.onWritesLost = onWritesLost;
    }

    public void commit(LoggedTxn txn) {
        lastCommitted = txn.zxid();
        committed.add(lastCommitted);
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.HistoryChosen(var _, Zxid last)) {
                check(server, last);
            }
        }
    }

    private void check(ServerView server, Zxid chosen) {
        if (!losses.mayHaveLostMajority()) {
            if (isJoiningWithoutIntactQuorum(server)) {
                // No member counts its vote, so the choice excuses no lost write.
                return;
            }
            throw Guarantee.I_REJOIN.violation(
                    "server %s goes on from %s, although a quorum has its data", server.id(), chosen);
        }
        // A later choice may be that of a slow server, after the others have gone on.
        for (Machine other : world.machines()) {
            if (!hasChosen && other.isUp() && server.configurations().current().mayLead(other.id())) {
                Zxid applied = other.tree().zxid();
                if (applied.isAfter(chosen) && committed.contains(applied)) {
                    throw Guarantee.I_REJOIN.violation(
                            "server %s goes on from %s, although server %s has the committed txn %s",
                            server.id(), chosen, other.id(), applied);
                }
            }
        }
        hasChosen = true;
        world.counters().count("rejoin: roll call");
        // A server of weight 0 cannot win. It sets aside the txns that the winner lacks, as they may be committed.
        boolean isOutvoted = !server.configurations().current().mayLead(server.id())
                && server.tree().zxid().isAfter(chosen);
        if (lastCommitted.isAfter(chosen) || isOutvoted) {
            world.counters().count("rejoin: roll call without committed txns");
            onWritesLost.run();
        }
    }

    /// A new server's `zoo.cfg` lists the voters and itself, as does that of a removed server that is added again. One
    /// empty voter of three and such a server are half of that list.
    private boolean isJoiningWithoutIntactQuorum(ServerView server) {
        EnsembleConfig own = server.configurations().current();
        return own.version() == 0
                && !world.operatorView().newest().isVoter(server.id())
                && !losses.isIntactQuorumOf(own);
    }
}
