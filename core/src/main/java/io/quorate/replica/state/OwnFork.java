package io.quorate.replica.state;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Fork;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Effect;
import io.quorate.replica.Recovered;
import io.quorate.replica.Settings;
import io.quorate.zab.quorum.Configurations;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Keeps this server's {@link Fork}, and saves it before the epochs and txns that it describes.
public final class OwnFork {
    private final Settings settings;
    private final History history;
    private final Membership membership;
    private final ReplicaClock clock;
    private final Outbox outbox;

    private Fork record;
    private Fork saved;

    public OwnFork(
            Settings settings,
            Recovered recovered,
            History history,
            Membership membership,
            ReplicaClock clock,
            Outbox outbox) {
        this.settings = settings;
        this.history = history;
        this.membership = membership;
        this.clock = clock;
        this.outbox = outbox;
        // Otherwise an operator has deleted the history, and has left the record behind.
        boolean hasHistory = history.currentEpoch() > 0 || history.lastLogged().isAfter(Zxid.ZERO);
        saved = isEnabled() ? recovered.fork() : Fork.NONE;
        record = hasHistory && history.currentEpoch() >= saved.firstEpoch() ? saved : Fork.NONE;
    }

    private boolean isEnabled() {
        return settings.guards().healsFromPeers();
    }

    /// The files show that a standalone server has used them last. ZooKeeper and earlier releases save no fork.
    ///
    /// @param identity equal for all copies of that server's files
    public void onFoundStandalone(long identity, boolean hasZnodes) {
        if (isEnabled() && !isOpen()) {
            record = Fork.begin(Fork.Kind.ALONE, history.currentEpoch(), identity)
                    .withBase(0, Zxid.ZERO);
        }
        if (isOpen() && hasZnodes && record.hasBase() && record.baseZxid().equals(Zxid.ZERO)) {
            record = record.withWritten(true);
        }
    }

    public Fork current() {
        return record.at(history.currentEpoch());
    }

    public boolean isOpen() {
        return record.open()
                && history.currentEpoch() >= record.firstEpoch()
                && history.currentEpoch() <= record.lastEpoch();
    }

    /// What to tell other servers about the history in `epoch`; null if this server keeps no record.
    public @Nullable Fork reportedAt(long epoch) {
        return isEnabled() ? record.at(epoch) : null;
    }

    /// This server leads `epoch`, and has not adopted it yet.
    public void onEpochChosen(long epoch) {
        Configurations configurations = membership.configurations();
        List<ServerId> self = List.of(settings.self());
        if (isOpen() && configurations.isQuorum(self)) {
            set(record.continuedIn(epoch));
        } else if (configurations.voterIds().equals(self) && !hasAgreedMembers()) {
            long identity = new SplittableRandom(settings.seed() + clock.wallMillis()).nextLong();
            set(Fork.begin(Fork.Kind.ALONE, epoch, identity).withBase(history.currentEpoch(), history.lastLogged()));
        }
    }

    /// Whether a reconfiguration in this history has set the members. The former voters have then agreed to them.
    private boolean hasAgreedMembers() {
        Zxid version = new Zxid(membership.config().version());
        return !settings.standalone()
                && version.epoch() > 0
                && !version.isEpochStart()
                && version.isAtMost(history.lastLogged());
    }

    public void beforeProposing(Txn txn) {
        if (!record.written() && isOpen() && isWrite(txn)) {
            set(record.withWritten(true));
        }
    }

    /// Sessions, and the server's own deletions, happen without any application.
    private static boolean isWrite(Txn txn) {
        return txn instanceof Txn.Multi multi
                ? multi.txns().stream().anyMatch(OwnFork::isWrite)
                : txn instanceof Txn.ZnodeTxn && !(txn instanceof Txn.Check) && txn.type() != OpCode.DELETE_CONTAINER;
    }

    /// An operator's snapshot can move a standalone server to the snapshot's epoch.
    public void beforeRestoring(Zxid restored) {
        if (isOpen()) {
            set(record.continuedIn(restored.epoch()).withWritten(true));
        }
    }

    public void set(Fork next) {
        record = isEnabled() ? next : Fork.NONE;
        save();
    }

    /// Persists the record if it has changed.
    public void save() {
        if (!record.equals(saved)) {
            saved = record;
            outbox.emit(new Effect.SaveFork(record));
        }
    }
}
