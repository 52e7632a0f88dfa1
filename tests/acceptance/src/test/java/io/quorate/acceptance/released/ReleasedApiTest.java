package io.quorate.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Every type and member that programs could reach in the last release, compared with the packed jars, the test kit
/// and the Spring starter.
final class ReleasedApiTest {
    private static final Path TEST_KIT = Archive.CHECKOUT.resolve("testkit/api/target/classes");
    private static final Path STARTER = Archive.CHECKOUT.resolve("client/spring/target/classes");

    private static ApiListing today() throws IOException {
        List<Path> places = new ArrayList<>(List.of(TEST_KIT.toRealPath(), STARTER.toRealPath()));
        try (var jars = Files.newDirectoryStream(Archive.unpackedOnce().resolve("lib"), "{quorate,zookeeper}-*.jar")) {
            jars.forEach(places::add);
        }
        return ApiListing.of(places);
    }

    @Test
    void nothingIsGoneOrRestricted() throws IOException {
        Release release = Release.last();

        release.expectIntended(today().breaks(release.lines("api.txt")));
    }

    @Test
    void noFurtherInnerTypeIsReachable() throws IOException {
        List<String> added = today().newInnerTypes(Release.last().lines("api.txt"));

        assertThat(added).withFailMessage("""
                        These inner types have become reachable from the API, so the next release would have to keep them:
                          %s
                        Take them out of the public and protected members of API types, or make them package-private.
                        If a type is meant for users, name it in docs/api.md and in ApiListing.PROMISED.""", String.join("\n  ", added)).isEmpty();
    }
}
