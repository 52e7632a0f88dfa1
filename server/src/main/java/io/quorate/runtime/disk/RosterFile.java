package io.quorate.runtime.disk;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Lineage;
import io.quorate.replica.Roster;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.ChecksummedFile;
import io.quorate.storage.directory.RejoinFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The replica's {@link Roster} in the file `roster`. For the storage thread only.
public record RosterFile(ChecksummedFile file) {
    /// The same logger as for the other messages about rejoining.
    private static final Logger LOG = LoggerFactory.getLogger(RejoinFiles.class);

    /// @param hasOrigin false for a file of release 0.6.0 or earlier, and if there is none
    record Content(Roster roster, boolean hasOrigin) {
        static final Content NONE = new Content(Roster.EMPTY, false);
    }

    /// A damaged roster is replaced by an empty one. The server's epochs then show which history it has.
    public Roster read() {
        return readContent().roster();
    }

    Content readContent() {
        try {
            String text = file.read();
            return text == null ? Content.NONE : parse(text);
        } catch (NumberFormatException malformed) {
            LOG.warn("{} is malformed; rewriting it", file);
        } catch (StorageFailure failure) {
            if (!failure.isDamage()) {
                throw failure;
            }
            LOG.warn("{}; rewriting it", failure.getMessage());
        }
        write(Roster.EMPTY);
        return Content.NONE;
    }

    /// Like {@link #write}, but survives a failure if the history is still the same. A backup or a ZooKeeper member
    /// changes the roster, and must not stop a server whose `dataDir` is full. The other servers report these facts
    /// again.
    public void update(Roster roster) {
        try {
            write(roster);
        } catch (StorageFailure failure) {
            Roster stored = read();
            if (!stored.lineage().withZooKeeper().equals(roster.lineage().withZooKeeper())
                    || stored.joinedMillis() != roster.joinedMillis()) {
                throw failure;
            }
            LOG.warn("Continuing with an outdated {}: {}", file, String.valueOf(failure.getCause()));
        }
    }

    /// Returns once the roster is durable.
    public void write(Roster roster) {
        StringBuilder text = new StringBuilder();
        Lineage lineage = roster.lineage();
        Lineage.Ancestry ancestry = lineage.ancestry();
        text.append("recoveredEpoch " + lineage.recoveredEpoch() + "\nbirth " + lineage.id() + "\n");
        text.append("origin " + lineage.origin() + " " + lineage.aloneEpoch() + "\n");
        if (lineage.hasHadZooKeeper()) {
            text.append("zookeeper\n");
        }
        ancestry.formerIds().forEach(id -> text.append("former " + id + "\n"));
        if (!ancestry.formerIds().isEmpty()) {
            text.append("parted " + ancestry.partedAt().value() + " " + ancestry.seenEpoch() + "\n");
        }
        roster.memoryLimits()
                .forEach((server, bytes) -> text.append("memoryLimit " + server.value() + " " + bytes + "\n"));
        if (roster.lastBackupMillis() > 0) {
            text.append("lastBackup " + roster.lastBackupMillis() + "\n");
        }
        if (roster.joinedMillis() > 0) {
            text.append("joined " + roster.joinedMillis() + "\n");
        }
        file.write(text.toString());
    }

    /// @throws NumberFormatException if a known line is malformed
    private static Content parse(String text) {
        long recoveredEpoch = 0;
        long historyId = 0;
        long lastBackupMillis = 0;
        long joinedMillis = 0;
        Lineage.@Nullable Origin origin = null;
        long aloneEpoch = 0;
        boolean hasHadZooKeeper = false;
        Zxid partedAt = Zxid.ZERO;
        long seenEpoch = 0;
        List<Long> formerIds = new ArrayList<>();
        Map<ServerId, Long> limits = new TreeMap<>();
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "recoveredEpoch" -> recoveredEpoch = number(words, 1);
                case "birth" -> historyId = number(words, 1);
                case "lastBackup" -> lastBackupMillis = number(words, 1);
                case "joined" -> joinedMillis = number(words, 1);
                case "origin" -> {
                    aloneEpoch = number(words, 2);
                    origin = Lineage.Origin.named(words[1]);
                }
                case "zookeeper" -> hasHadZooKeeper = true;
                case "parted" -> {
                    partedAt = new Zxid(number(words, 1));
                    seenEpoch = number(words, 2);
                }
                case "former" -> formerIds.add(number(words, 1));
                case "memoryLimit" -> limits.put(new ServerId(number(words, 1)), number(words, 2));
                default -> {
                    // Other releases have further lines.
                }
            }
        }
        var lineage = new Lineage(
                historyId,
                origin == null ? Lineage.Origin.SHARED : origin,
                aloneEpoch,
                hasHadZooKeeper,
                new Lineage.Ancestry(formerIds, partedAt, recoveredEpoch, seenEpoch));
        return new Content(new Roster(lineage, limits, lastBackupMillis, joinedMillis), origin != null);
    }

    private static long number(String[] words, int index) {
        return Long.parseLong(index < words.length ? words[index] : "");
    }
}
