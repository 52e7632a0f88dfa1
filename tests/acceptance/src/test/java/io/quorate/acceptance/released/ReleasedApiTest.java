package io.quorate.acceptance.released;

import io.quorate.acceptance.harness.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Every type and member that programs could reach in a release, compared with the packed jars and the test kit.
final class ReleasedApiTest {
    private static final Path TEST_KIT = Archive.CHECKOUT.resolve("testkit/api/target/classes");

    @Test
    void nothingIsGoneOrRestricted() throws IOException {
        List<Path> places = new ArrayList<>(List.of(TEST_KIT.toRealPath()));
        try (var jars = Files.newDirectoryStream(Archive.unpackedOnce().resolve("lib"), "{quorate,zookeeper}-*.jar")) {
            jars.forEach(places::add);
        }
        ApiListing today = ApiListing.of(places);

        for (Release release : Release.all()) {
            release.expectOnlyConflicts(today.breaks(release.lines("api.txt")));
        }
    }
}
