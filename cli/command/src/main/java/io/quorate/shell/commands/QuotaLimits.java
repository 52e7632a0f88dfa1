package io.quorate.shell.commands;

import io.quorate.tree.QuotaText;
import org.jspecify.annotations.Nullable;

/// The limits of a quota for a subtree; -1: no limit. Servers log a warning above a soft limit and reject writes
/// above a hard one. The usage of a quota has the same form.
record QuotaLimits(long count, long bytes, long hardCount, long hardBytes) {
    static final long NONE = -1;
    static final QuotaLimits UNLIMITED = new QuotaLimits(NONE, NONE, NONE, NONE);

    /// Parses the text of servers and tools. Missing and invalid values mean no limit.
    static QuotaLimits parse(byte @Nullable [] data) {
        QuotaText text = QuotaText.parse(data);
        return text == null
                ? UNLIMITED
                : new QuotaLimits(text.count(), text.bytes(), text.countHardLimit(), text.byteHardLimit());
    }

    /// Because of the `=` before the semicolon, servers before 3.7 read the first two values only.
    String text() {
        return "count=" + count + ",bytes=" + bytes + "=;byteHardLimit=" + hardBytes + ";countHardLimit=" + hardCount;
    }

    /// Without hard limits, which a usage does not have.
    String usageText() {
        return "count=" + count + ",bytes=" + bytes;
    }

    /// This with one of the values changed.
    ///
    /// @param flag of the command: n, b, N or B
    QuotaLimits with(String flag, long value) {
        return switch (flag) {
            case "n" -> new QuotaLimits(value, bytes, hardCount, hardBytes);
            case "b" -> new QuotaLimits(count, value, hardCount, hardBytes);
            case "N" -> new QuotaLimits(count, bytes, value, hardBytes);
            case "B" -> new QuotaLimits(count, bytes, hardCount, value);
            default -> throw new IllegalArgumentException(flag);
        };
    }

    /// The limits of a usage, to be printed after it.
    static String words(long soft, long hard) {
        return (soft == NONE ? "" : ", soft limit " + soft)
                + (hard == NONE ? "" : ", hard limit " + hard)
                + (soft == NONE && hard == NONE ? ", no limit" : "");
    }

    boolean countBelow(long usage) {
        return isBelow(count, usage) || isBelow(hardCount, usage);
    }

    boolean bytesBelow(long usage) {
        return isBelow(bytes, usage) || isBelow(hardBytes, usage);
    }

    private static boolean isBelow(long limit, long usage) {
        return limit > NONE && limit < usage;
    }
}
