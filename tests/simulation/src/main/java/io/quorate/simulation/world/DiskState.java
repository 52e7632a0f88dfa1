package io.quorate.simulation.world;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What has happened to the data on a machine's disk, whether or not its server has noticed.
final class DiskState {
    /// How often a file was damaged since the disk was new. Damage that a start does not need may remain for long.
    private int damages;

    /// Whether a file was damaged while the server ran, and the server has not started since.
    private boolean hasHiddenDamage;

    private boolean damaged;
    private boolean wiped;
    private boolean rolledBack;

    /// Whether the server starts on its wiped disk as a new server does, without `db.autocreate=false`.
    private boolean startsAsNew;

    /// Whether the history on the disk is from before a recovery.
    private boolean superseded;

    /// The files with which the server last started as damaged; null once it has caught up.
    private @Nullable DataFiles unusable;

    /// Whether the server's last start found unusable files, and it has neither given up nor been admitted.
    private boolean waits;

    private final Set<Long> startMillis = new HashSet<>();
    private final Set<Long> wipedStartMillis = new HashSet<>();

    /// Avoids the very millisecond of a start that only a wiped disk knew. No server could, and it would repeat its
    /// session ids.
    long distinctFromWipedStarts(long recordedMillis) {
        long millis = recordedMillis;
        while (wipedStartMillis.contains(millis)) {
            millis++;
        }
        startMillis.add(millis);
        return millis;
    }

    void onDamaged() {
        damages++;
        damaged = true;
        unusable = null;
    }

    void onDamagedWhileRunning() {
        damages++;
        hasHiddenDamage = true;
    }

    void onWiped(boolean asNew) {
        wipedStartMillis.addAll(startMillis);
        damages = 0;
        hasHiddenDamage = false;
        damaged = false;
        wiped = true;
        startsAsNew = asNew;
        unusable = null;
    }

    void onRolledBack() {
        rolledBack = true;
    }

    boolean isRolledBack() {
        return rolledBack;
    }

    /// @param isSurvivor whether the recovery began with this disk
    void onRecovery(boolean isSurvivor) {
        superseded = !isSurvivor;
        rolledBack = false;
        if (isSurvivor) {
            hasHiddenDamage = false;
            damaged = false;
            wiped = false;
            unusable = null;
        }
    }

    void onStarted() {
        damaged |= hasHiddenDamage;
        hasHiddenDamage = false;
    }

    /// The server has found its files unusable. It may set them aside, but must keep them.
    void onUnusable(Machine machine) {
        damaged = true;
        if (unusable == null) {
            waits = true;
            unusable = DataFiles.durableOn(machine.disk(), machine.random());
        }
    }

    /// The server gives up, or sets its files aside.
    void onWaitEnded() {
        waits = false;
    }

    boolean waitsWithUnusableFiles() {
        return waits && unusable != null;
    }

    /// The server has refused to start, perhaps because of damage.
    void onRefused() {
        damaged |= damages > 0;
    }

    /// The server is in sync with a leader. If the ensemble has no txns yet, a wiped disk still counts as empty.
    void onCaughtUp(Machine machine, boolean hasTxns) {
        if (unusable != null) {
            unusable.checkKeptOn(machine.disk(), machine.id());
        }
        unusable = null;
        damaged = false;
        superseded = false;
        rolledBack = false;
        wiped &= !hasTxns;
    }

    /// Whether the server has to catch up with a leader before its disk holds a history again.
    boolean isBehind() {
        return damaged || wiped || superseded || rolledBack;
    }

    boolean isIntact() {
        return !isBehind() && !hasHiddenDamage;
    }

    boolean wasEverDamaged() {
        return damages > 0;
    }

    /// Whether a start would certainly recover all that the running server has written. One damaged file that its last
    /// start did not need cannot prevent that.
    boolean canBeReloaded() {
        return damages <= 1 && !hasHiddenDamage;
    }

    boolean isSuperseded() {
        return superseded;
    }

    boolean isWiped() {
        return wiped;
    }

    /// Whether the disk was wiped, and only the other servers can tell its server so.
    boolean looksNew() {
        return wiped && startsAsNew;
    }

    /// The value of `db.autocreate`.
    boolean mayBeNew() {
        return !wiped || startsAsNew;
    }
}
