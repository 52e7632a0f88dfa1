package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The files that one installation or truncation has taken out of use. Each stays in its directory,
/// with the set's prefix before its name. ZooKeeper, recovery and purges ignore such names. No prefix
/// begins with another prefix.
///
/// @param number counts the sets of {@link Kind#REPLACED} with one zxid, or all sets of the other kinds
/// @param zxid where the history ended afterwards
public record KeptSet(Kind kind, long number, Zxid zxid) {
    private static final Pattern REPLACED_NAME = Pattern.compile("replaced-([0-9a-f]+)(?:_([1-9]\\d{0,17}))?-.+");
    private static final Pattern OTHER_NAME = Pattern.compile("(previous|truncated)-([1-9]\\d{0,17})-([0-9a-f]+)-.+");

    /// Why the files are kept.
    public enum Kind {
        /// `replaced-Z-*`, then `replaced-Z_2-*`: a loss is suspected. Only the operator deletes these files.
        REPLACED,
        /// `previous-N-Z-*`: any other installation. See {@link KeptSetLimits}.
        PREVIOUS,
        /// `truncated-N-Z-*`: the txns after Z. See {@link KeptSetLimits}.
        TRUNCATED
    }

    /// The set of the file `name`; null if that is no kept file.
    public static @Nullable KeptSet of(String name) {
        Matcher replaced = REPLACED_NAME.matcher(name);
        if (replaced.matches()) {
            return parse(Kind.REPLACED, Objects.requireNonNullElse(replaced.group(2), "1"), replaced.group(1));
        }
        Matcher other = OTHER_NAME.matcher(name);
        return other.matches()
                ? parse(
                        other.group(1).equals("previous") ? Kind.PREVIOUS : Kind.TRUNCATED,
                        other.group(2),
                        other.group(3))
                : null;
    }

    private static @Nullable KeptSet parse(Kind kind, String number, String hex) {
        Zxid zxid = LogFile.parseZxid("", hex);
        return zxid == null ? null : new KeptSet(kind, Long.parseLong(number), zxid);
    }

    public String prefix() {
        String hex = Long.toHexString(zxid.value());
        return switch (kind) {
            case REPLACED -> "replaced-" + hex + (number == 1 ? "" : "_" + number) + "-";
            case PREVIOUS -> "previous-" + number + "-" + hex + "-";
            case TRUNCATED -> "truncated-" + number + "-" + hex + "-";
        };
    }

    /// Whether the server may delete the files.
    boolean isExpendable() {
        return kind != Kind.REPLACED;
    }

    /// All sets that have a file, by number.
    static NavigableSet<KeptSet> in(DataDirectory data) throws IOException {
        NavigableSet<KeptSet> sets = new TreeSet<>(Comparator.comparingLong(KeptSet::number)
                .thenComparing(KeptSet::kind)
                .thenComparing(KeptSet::zxid));
        for (Path directory : data.directories()) {
            for (String name : data.disk().list(directory)) {
                KeptSet set = of(name);
                if (set != null) {
                    sets.add(set);
                }
            }
        }
        return sets;
    }

    /// The latest set if it has this kind and zxid, or else a new set.
    static KeptSet latestOrNew(DataDirectory data, Kind kind, Zxid zxid) throws IOException {
        for (KeptSet set : in(data).descendingSet()) {
            if (set.kind == kind && set.zxid.equals(zxid)) {
                return set;
            }
            if (kind != Kind.REPLACED && set.isExpendable()) {
                return new KeptSet(kind, set.number + 1, zxid);
            }
        }
        return new KeptSet(kind, 1, zxid);
    }

    /// A set without a snapshot is from an interrupted attempt, which the installation continues.
    static KeptSet forInstallation(DataDirectory data, Kind kind, Zxid zxid) throws IOException {
        KeptSet set = latestOrNew(data, kind, zxid);
        return set.zxidsOf(data, SnapshotFile.PREFIX).isEmpty() ? set : set.next();
    }

    static KeptSet forTruncation(DataDirectory data, Zxid zxid) throws IOException {
        KeptSet set = latestOrNew(data, Kind.TRUNCATED, zxid);
        return set.files(data).isEmpty() ? set : set.next();
    }

    KeptSet next() {
        return new KeptSet(kind, number + 1, zxid);
    }

    Path nameFor(Path file) {
        return file.resolveSibling(prefix() + file.getFileName());
    }

    /// The snapshots come before the logs.
    List<Path> files(DataDirectory data) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path directory : data.directories()) {
            for (String name : data.disk().list(directory).reversed()) {
                if (name.startsWith(prefix())) {
                    files.add(directory.resolve(name));
                }
            }
        }
        return files;
    }

    /// The zxids in the names of the logs, or of the snapshots.
    List<Zxid> zxidsOf(DataDirectory data, String filePrefix) throws IOException {
        List<Zxid> zxids = new ArrayList<>();
        for (Path file : files(data)) {
            // A log is named like a snapshot without compression.
            SnapshotFile parsed = SnapshotFile.of(
                    data.snapshotDirectory(), prefix() + filePrefix, String.valueOf(file.getFileName()));
            if (parsed != null) {
                zxids.add(parsed.zxid());
            }
        }
        return zxids;
    }
}
