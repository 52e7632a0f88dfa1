package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.storage.log.LogReader.Entry;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/// The most recent consecutive records of a log that is being read. Limited in count and in bytes, but the last
/// record is always kept.
public final class RecentEntries {
    /// A learner that has missed more is served from the log files, or gets a snapshot.
    private static final long MAX_BYTES =
            Math.min(8L << 20, Runtime.getRuntime().maxMemory() / 24);

    /// Replaces a record that exceeds the byte limit. It is enough to recognize a duplicate.
    private record Fingerprint(Zxid zxid, int length, long checksum) {
        static Fingerprint of(Entry entry) {
            CRC32C checksum = new CRC32C();
            checksum.update(entry.bytes());
            return new Fingerprint(entry.zxid(), entry.bytes().length, checksum.getValue());
        }
    }

    private final int maxCount;
    private final ArrayDeque<Fingerprint> older = new ArrayDeque<>();
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private long bytes;

    public RecentEntries(int maxCount) {
        this.maxCount = maxCount;
    }

    /// Drops all earlier entries if `entry` does not follow the last one.
    public void add(Entry entry) {
        if (!entries.isEmpty() && !entry.zxid().follows(entries.getLast().zxid())) {
            clear();
        }
        entries.addLast(entry);
        bytes += entry.bytes().length;
        if (older.size() + entries.size() > maxCount && older.pollFirst() == null) {
            removeOldest();
        }
        while (bytes > MAX_BYTES && entries.size() > 1) {
            older.addLast(Fingerprint.of(removeOldest()));
        }
    }

    private Entry removeOldest() {
        Entry oldest = entries.removeFirst();
        bytes -= oldest.bytes().length;
        return oldest;
    }

    void clear() {
        older.clear();
        entries.clear();
        bytes = 0;
    }

    /// Whether one of the last `maxCount` records has the same zxid and content.
    public boolean contains(Entry entry) {
        for (Entry known : entries) {
            if (known.zxid().equals(entry.zxid())) {
                return Arrays.equals(known.bytes(), entry.bytes());
            }
        }
        return older.contains(Fingerprint.of(entry));
    }

    /// Oldest first.
    List<Entry> list() {
        return List.copyOf(entries);
    }
}
