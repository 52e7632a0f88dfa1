package io.quorate.subtree;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// How the znodes that an operation has written differ from their originals.
public final class NotKept {
    /// The sentences take a count and the first path.
    enum Kind {
        LARGE_COUNTER("Sequence counters that are too large to copy: %d, such as that of %s. New sequential znodes can"
                + " reuse numbers there. To keep the counters, use export and import."),
        DENIED_COUNTER("Sequence counters that an ACL or a quota does not let you raise: %d, such as that of %s. New"
                + " sequential znodes can reuse numbers there."),
        QUOTA("Quotas that are not copied: %d, such as that of %s. Set them with setquota."),
        OPEN_ACL("Existing znodes that keep their ACL, as the file gives none: %d, such as %s."),
        TYPE("Existing znodes that may not be containers or have a TTL as in the file: %d, such as %s."),
        PARENT("Missing parents that the file does not list, and that are now open to everybody: %d, such as %s."),
        ROOT("The data and the ACL of %2$s are not imported.");

        private final String sentence;

        Kind(String sentence) {
            this.sentence = sentence;
        }
    }

    private record Found(long count, String first) {}

    private final Map<Kind, Found> found = new EnumMap<>(Kind.class);

    void add(Kind kind, String path) {
        found.merge(kind, new Found(1, path), (old, ignored) -> new Found(old.count() + 1, old.first()));
    }

    /// Quotas are stored outside their subtrees, so no copy has them.
    public void addQuotas(List<String> paths) {
        paths.forEach(path -> add(Kind.QUOTA, path));
    }

    public List<String> sentences() {
        return found.entrySet().stream()
                .map(entry -> String.format(
                        Locale.ROOT,
                        entry.getKey().sentence,
                        entry.getValue().count(),
                        entry.getValue().first()))
                .toList();
    }
}
