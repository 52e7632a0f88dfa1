package io.quorate.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class ReleaseBuildTest {
    @Test
    void eachRecordedReleaseHasItsCommit() throws IOException {
        assertThat(ReleaseBuild.all())
                .as("the lines `VERSION COMMIT` in src/released/commits, the newest last")
                .allMatch(release -> release.commit().matches("\\p{XDigit}{40}"))
                .map(ReleaseBuild::version)
                .isEqualTo(Release.all().stream().map(Release::toString).toList());
    }
}
