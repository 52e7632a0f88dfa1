package io.quorate.storage;

import io.quorate.model.Zxid;
import io.quorate.storage.log.LogReader.Entry;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/// The last records of a log that is being read, without a hole. Bounded in number and in bytes; the
/// very last one is always kept.
final class RecentEntries {
    /// Learners that have missed more get it from the log files, or get a snapshot.
    private static final long MAX_BYTES = 8L << 20;

    /// What remains of a record that is too large to keep: enough to recognise a repetition.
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

    RecentEntries(int maxCount) {
        this.maxCount = maxCount;
    }

    /// Begins anew if `entry` does not follow the last one.
    void add(Entry entry) {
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
    boolean contains(Entry entry) {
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
