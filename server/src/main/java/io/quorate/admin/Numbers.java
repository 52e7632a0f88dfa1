package io.quorate.admin;

import java.math.BigDecimal;
import java.math.RoundingMode;

/// Formats numbers as ZooKeeper does.
public final class Numbers {
    private static final int DECIMALS = 4;

    private Numbers() {}

    /// Rounded half up to four decimals, at least one of which is printed: `0.0`, `2.3333`.
    public static String average(double value) {
        return Double.toString(rounded(value));
    }

    public static double rounded(double value) {
        return BigDecimal.valueOf(value)
                .setScale(DECIMALS, RoundingMode.HALF_UP)
                .doubleValue();
    }

    public static String hex(long value) {
        return "0x" + Long.toHexString(value);
    }
}
