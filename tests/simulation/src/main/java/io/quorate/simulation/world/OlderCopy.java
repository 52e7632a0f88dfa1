package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Progress;
import io.quorate.replica.Recovered;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.zab.quorum.Configurations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A copy of a machine's disk, as a power failure would leave it.
final class OlderCopy {
    private final World world;
    private final Machine machine;
    private final FaultyDisk copy;

    OlderCopy(World world, Machine machine) {
        this.world = world;
        this.machine = machine;
        copy = machine.disk().copy();
        copy.crash(machine.random(), FaultyDisk.Unsynced.EITHER);
    }

    /// Null if each quorum with the restored server has a member that knows a later state of it.
    @Nullable
    SkipReason whyUnnoticed(boolean withConfigFiles) {
        Recovered old = machine.reloadFrom(copy.copy());
        if (!old.mayVote() || old.currentEpoch() == 0) {
            return SkipReason.COPY_WITHOUT_HISTORY;
        }
        ConfigFiles files = new ConfigFiles(copy.copy(), machine.id());
        Configurations own = withConfigFiles && files.exist() ? files.read() : machine.storedConfigurations();
        List<ServerId> unaware = world.machines().stream()
                .filter(other -> other == machine || !knowsLater(other, old))
                .map(Machine::id)
                .toList();
        boolean isQuorum = Stream.concat(
                        Stream.of(own), world.machines().stream().map(Machine::storedConfigurations))
                .anyMatch(known -> known.isVoter(machine.id()) && known.isQuorumOfEither(unaware));
        return isQuorum ? SkipReason.NO_WITNESS : null;
    }

    private boolean knowsLater(Machine witness, Recovered old) {
        Recovered found = witness.diskState().isIntact() ? witness.tryReload() : null;
        if (found == null || found.currentEpoch() == 0) {
            return false;
        }
        Progress.Mark known = found.progress().markOf(machine.id());
        long joinedMillis = old.roster().joinedMillis();
        return known.zxid().isAfter(Zxid.max(old.tree().zxid(), Zxid.startOf(old.currentEpoch())))
                || (known.zxid().epoch() == old.currentEpoch() && known.joinedMillis() > joinedMillis);
    }

    void restore(boolean withConfigFiles) {
        FaultyDisk configSource = (withConfigFiles ? copy : machine.disk()).copy();
        machine.rollBack(copy);
        world.count("fault: older copy");
        if (world.setting().membership().reconfigurable()) {
            restoreConfigFiles(configSource);
            world.count("older copy with " + (withConfigFiles ? "its" : "the current") + " configuration files");
        }
        if (world.recoveredEpoch() > 0) {
            world.count("older copy after a recovery");
        }
    }

    private void restoreConfigFiles(FaultyDisk source) {
        try {
            for (String name : source.list(ConfigFiles.DIRECTORY)) {
                Path file = ConfigFiles.DIRECTORY.resolve(name);
                machine.disk().put(file, source.contentOf(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
