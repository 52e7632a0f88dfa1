package io.quorate.acceptance.harness;

import java.util.List;
import java.util.stream.Stream;

/// Chooses the cases of a parameterized test by the profile.
public final class Variants {
    private Variants() {}

    /// @param further run only in the long profile
    public static <T> List<T> of(List<T> usual, List<T> further) {
        return Boolean.getBoolean("tests.long")
                ? Stream.concat(usual.stream(), further.stream()).toList()
                : usual;
    }
}
