package io.quorate.simulation.checker;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.world.CompositeListener;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Checks the servers' state against the committed txns: trees, snapshots, recovery, sessions and their expiry,
/// sequence numbers and versions.
///
/// The caller must pass each committed txn, in order, before any step in which a server applies it.
public final class StateChecker extends CompositeListener {
    private final RoleTracker roles = new RoleTracker();
    private final RequestTracker requests;
    private final VersionChecker versions = new VersionChecker();
    private final SequenceNumberChecker sequences = new SequenceNumberChecker();
    private final ReferenceStates states;
    private final SessionChecker sessions;
    private final RemovalChecker removals = new RemovalChecker();
    private final PerServer<ExpiryChecker> expiry;
    private final ReplayChecker replays;

    /// @param reference this checker applies committed txns to it; others may read it
    /// @param random a dedicated random stream
    public StateChecker(Reference reference, RandomGenerator random, DiskReloader reload, int tickMillis) {
        ConnectionTracker conversations = new ConnectionTracker(this::granted);
        requests = new RequestTracker(conversations);
        states = new ReferenceStates(reference);
        sessions = new SessionChecker(states, roles, reference);
        expiry = PerServer.acrossRestarts(_ -> new ExpiryChecker(roles, conversations, tickMillis));
        replays = new ReplayChecker(states, roles, random);
        SimulationListener reports =
                PerServer.untilItStops(_ -> new TouchReportChecker(roles, conversations, sessions::isLocal));
        SimulationListener pings = PerServer.untilItStops(_ -> new PingChecker(roles, tickMillis));
        TreeChecker trees = new TreeChecker(states, roles);
        SnapshotChecker snapshots = new SnapshotChecker(states, roles, trees, reload);
        // The order matters: listeners before `conversations` see the connections as they were before the step.
        add(roles, states, requests, pings, reports, expiry, conversations, sessions, trees, snapshots, replays);
        add(new ClientAheadChecker(), PerServer.untilItStops(_ -> new InheritanceChecker(roles)));
    }

    private void granted(ServerView server, ConnectionTracker.Handshake conversation, SessionId session) {
        sessions.granted(server, conversation, session);
        if (!sessions.isLocal(session)) {
            expiry.of(server).granted(server, conversation, session);
        }
    }

    /// Called for each committed txn, in order.
    public void commit(LoggedTxn txn) {
        State before = states.committedAt(states.last());
        List<RequestTracker.Operation> operations = requests.operations(txn);
        sessions.commit(txn, before);
        removals.commit(txn, before);
        versions.commit(txn, operations, before);
        sequences.commit(txn, operations, before);
        states.commit(txn);
    }

    /// The state after a proposed txn, committed or not; null if no such txn was proposed.
    public @Nullable State at(Zxid zxid) {
        return states.at(zxid);
    }

    /// How many sample snapshots have been loaded and replayed.
    public long snapshotsReplayed() {
        return replays.replayCount();
    }
}
