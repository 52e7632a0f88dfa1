package io.quorate.runtime.disk;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Fork;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.Progress;
import io.quorate.replica.Roster;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import java.util.HashMap;
import java.util.Map;

/// Turns the files `fork` and `roster` of release 0.6.0 into a {@link Lineage}.
public final class ForkFile {
    private ForkFile() {}

    /// The roster of a directory of any release. It changes no file.
    public static Roster rosterOf(DataDirectory directory, long currentEpoch) {
        RosterFile.Content content = new RosterFile(directory.rosterFile()).readContent();
        Roster roster = content.roster();
        Fork fork = read(directory);
        Lineage before = roster.lineage();
        // After a crash in the migration or in a recovery, the roster is newer than the fork.
        if (content.hasOrigin() && before.aloneEpoch() >= fork.lastEpoch()) {
            return roster;
        }
        if (directory.progress().read().marks().containsValue(Progress.Mark.ofStandalone(currentEpoch))) {
            return roster.withLineage(Lineage.shared(before.id()).withOrigin(Lineage.Origin.STANDALONE, currentEpoch));
        }
        // Damaged files show no epoch.
        Fork current = directory.damage() == null ? fork.at(currentEpoch) : fork;
        if (current.open()) {
            return roster.withLineage(current.lineage(before.id(), before.recoveredEpoch()));
        }
        if (content.hasOrigin() || roster.equals(Roster.EMPTY)) {
            return roster;
        }
        // Release 0.6.0 also saves a recovery whose history this directory does not have.
        long recoveredEpoch = before.recoveredEpoch();
        return roster.withLineage(current.lineage(before.id(), currentEpoch < recoveredEpoch ? 0 : recoveredEpoch));
    }

    /// Saves the lineage in the roster, and removes `fork`.
    static Roster migrate(DataDirectory directory) {
        RosterFile file = new RosterFile(directory.rosterFile());
        Roster roster = rosterOf(directory, directory.epochs().current());
        if (!roster.equals(file.read())) {
            file.write(roster);
        }
        directory.forkFile().delete();
        return roster;
    }

    /// A damaged file counts as none: it may be of a fork that ended long ago.
    private static Fork read(DataDirectory directory) {
        try {
            String text = directory.forkFile().read();
            return text == null ? Fork.NONE : parse(text);
        } catch (NumberFormatException _) {
            return Fork.NONE;
        } catch (StorageFailure failure) {
            if (!failure.isDamage()) {
                throw failure;
            }
            return Fork.NONE;
        }
    }

    private static Fork parse(String text) {
        Map<String, String> values = new HashMap<>();
        text.lines().map(line -> line.split(" ", 2)).forEach(words -> values.put(words[0], words[words.length - 1]));
        return new Fork(
                number(values, "name"),
                values.getOrDefault("kind", ""),
                number(values, "firstEpoch"),
                number(values, "lastEpoch"),
                number(values, "baseEpoch"),
                new Zxid(number(values, "baseZxid")),
                "true".equals(values.get("hasBase")),
                "true".equals(values.get("written")),
                "true".equals(values.get("open")));
    }

    private static long number(Map<String, String> values, String key) {
        return Long.parseLong(values.getOrDefault(key, ""));
    }
}
