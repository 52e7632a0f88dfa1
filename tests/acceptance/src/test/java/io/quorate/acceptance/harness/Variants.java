package io.quorate.acceptance.harness;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/// Chooses the cases of a parameterized test by the profile.
public final class Variants {
    /// For `@MethodSource`.
    public static final String FLAVOR_PAIRS = "io.quorate.acceptance.harness.Variants#flavorPairs";

    private Variants() {}

    /// @param further run only in the long profile
    public static <T> List<T> of(List<T> usual, List<T> further) {
        return Boolean.getBoolean("tests.long")
                ? Stream.concat(usual.stream(), further.stream()).toList()
                : usual;
    }

    /// Both ways to mix the flavors, which have Quorate in either role; in the long profile also Quorate alone.
    public static List<Arguments> flavorPairs() {
        return of(
                List.of(Arguments.of(Flavor.QUORATE, Flavor.APACHE), Arguments.of(Flavor.APACHE, Flavor.QUORATE)),
                List.of(Arguments.of(Flavor.QUORATE, Flavor.QUORATE)));
    }
}
