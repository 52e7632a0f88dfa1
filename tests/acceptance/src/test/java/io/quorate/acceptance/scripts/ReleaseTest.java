package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What `./quorate release` refuses, in a repository that has only its scripts and the files with versions.
final class ReleaseTest extends OnTestbed {
    private static final String CHART = "dist/packaging/helm/quorate/Chart.yaml";

    private Path root() {
        return testbed.directory().resolve("a checkout");
    }

    @BeforeEach
    void createCheckout() throws IOException {
        Files.createDirectories(root().resolve("dist/src/main/bin"));
        Files.createDirectories(root().resolve(CHART).getParent());
        for (String file : List.of(
                "quorate",
                "dist/build.sh",
                "dist/pack.sh",
                "dist/publisher.sh",
                "dist/release",
                "dist/src/main/bin/java.sh")) {
            Files.copy(Archive.CHECKOUT.resolve(file), root().resolve(file));
        }
        Files.writeString(root().resolve("pom.xml"), "<project>\n  <version>1.2.3</version>\n</project>\n");
        Files.writeString(root().resolve(CHART), "version: 1.2.3\nappVersion: \"1.2.3\"\n");
        Files.writeString(root().resolve("CHANGELOG.md"), "# Changes\n\n## 1.2.3 (unreleased)\n");
    }

    /// Runs a line of the shell in the checkout, without the user's settings of Git, and without a publisher.
    private Outcome run(String line) {
        return Command.of(
                        "bash",
                        "-ec",
                        "unset \"${!GIT_@}\" \"${!GITHUB_@}\" \"${!QUORATE_@}\"; cd \"$0\"; " + line,
                        root().toString())
                .with("HOME", testbed.directory().toString())
                .with("XDG_CONFIG_HOME", "")
                .in(testbed.directory())
                .run();
    }

    private void commit() {
        String _ = run("git init -q; git add .; git -c user.name=a -c user.email=a@b commit -q --allow-empty -m a")
                .succeeded();
    }

    private String refusal(String options) {
        Outcome outcome = run("./quorate release " + options);
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(root().resolve("target")).doesNotExist();
        return outcome.err();
    }

    @Test
    void onlyACommitIsReleased() throws IOException {
        assertThat(refusal("")).contains("is not a Git checkout");
        commit();
        Files.writeString(root().resolve("CHANGELOG.md"), "changed");
        assertThat(refusal("")).contains("Commit or stash the changes");
    }

    @Test
    void tagPomChartAndChangelogMustAgree() throws IOException {
        commit();
        assertThat(refusal("--tag v1.2.4")).contains("The tag is v1.2.4, but pom.xml has the version 1.2.3");
        assertThat(refusal("--tag v1.2.3")).contains("There is no tag v1.2.3");
        String _ = run("git tag v1.2.3").succeeded();
        assertThat(refusal("--tag v1.2.3")).contains("CHANGELOG.md begins with '## 1.2.3 (unreleased)'");
        commit();
        assertThat(refusal("--tag v1.2.3")).contains("Run: git checkout v1.2.3");
        Files.writeString(root().resolve(CHART), "version: 1.2.3\nappVersion: 1.2.2\n");
        commit();
        assertThat(refusal("")).contains("The chart's appVersion is 1.2.2, but pom.xml has 1.2.3");
    }

    @Test
    void scannersCanMatchTheJavaOfTheSbom() {
        assumeTrue(run("command -v jq").exitCode() == 0, "jq is not installed");
        String sbom = run("""
                eval "$(sed -n '/^jdk()/p; /^make_sbom()/,/^}/p' dist/release)"
                mkdir -p source/dist/target
                echo '{"components": [], "dependencies": []}' >source/dist/target/bom.json
                echo 'JAVA_VERSION="25.0.3"' >release
                JAVA_HOME=. work=. files=. name=a make_sbom
                cat a.cdx.json
                """).succeeded();
        assertThat(sbom).contains("cpe:2.3:a:oracle:openjdk:25.0.3:*:*:*:*:*:*:*", "\"type\": \"application\"");
    }

    @Test
    void filesAreAddedOnlyToACompleteReleaseOfTheSameCommit() {
        commit();
        assertThat(refusal("--add")).contains("--add needs the files of a release");
        String add = "; sha256sum BUILDINFO a >SHA256SUMS; %s; ../../quorate release --add";
        String first = "mkdir -p target/release; cd target/release; touch a; echo commit: %s >BUILDINFO";
        assertThat(run(first.formatted("abc") + add.formatted("true")).err()).contains("Run: git checkout abc");
        first = first.formatted("$(git rev-parse HEAD)");
        assertThat(run(first + add.formatted("rm a")).err()).contains("are missing or damaged");
        assertThat(run(first + add.formatted("touch quorate-1.2.3-with-java-linux-$(uname -m).tar.gz"))
                        .err())
                .contains("already has the files for linux-");
    }

    @Test
    void wrongOptionsAreExplained() {
        assertThat(refusal("--all")).contains("takes --tag TAG, --no-image and --add, but not --all");
        assertThat(refusal("--tag")).contains("such as v1.2.3");
        assertThat(run("./quorate release --help").succeeded()).startsWith("quorate release ");
    }
}
