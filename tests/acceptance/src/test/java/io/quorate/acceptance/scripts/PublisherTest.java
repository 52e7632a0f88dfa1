package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

/// A release names the repository that builds it, and nobody else. Needs helm; the long test needs gpg.
final class PublisherTest extends OnTestbed {
    /// The steps of `dist/release`, on a copy of the files that they change.
    private static final String PREPARE = """
            unset "${!GIT_@}" "${!GITHUB_@}" "${!QUORATE_@}"
            die() { echo "$*" >&2; exit 1; }
            . "$0/dist/publisher.sh"
            git init -q
            found() { find_publisher .; echo "$repository $owner $image"; }
            origin() { git config remote.origin.url "$1"; found; }
            publish() {
              mkdir dist
              cp "$0/pom.xml" .
              cp -RL "$0/dist/packaging" dist/
              find_publisher .
              name_publisher . 1.2.3
            }
            """;

    private Outcome run(String script) {
        return Command.of("bash", "-euc", PREPARE + script, Archive.CHECKOUT.toString())
                .with("HOME", testbed.directory().toString())
                .with("XDG_CONFIG_HOME", "")
                .in(testbed.directory())
                .run();
    }

    private Path file(String name) {
        return testbed.directory().resolve(name);
    }

    @Test
    void theOwnerComesFromTheRepositoryAndALoginStaysSecret() {
        assertThat(run("""
                        found
                        origin /srv/git/quorate.git
                        origin work:Some-One/fork.git
                        origin https://user:secret@github.com/Some-One/fork.git/
                        origin git@github.com:Some-One/fork.git
                        origin ssh://git@git.example.com:2222/team/tools/fork
                        GITHUB_SERVER_URL=https://github.com GITHUB_REPOSITORY=other/quorate found
                        QUORATE_REPOSITORY=https://example.com/a/b QUORATE_IMAGE=example.com:5000/c found
                        """).succeeded().lines().map(String::strip))
                .containsExactly(
                        "",
                        "",
                        "",
                        "https://github.com/Some-One/fork Some-One ghcr.io/some-one/quorate",
                        "https://github.com/Some-One/fork Some-One ghcr.io/some-one/quorate",
                        "https://git.example.com/team/tools/fork team",
                        "https://github.com/other/quorate other ghcr.io/other/quorate",
                        "https://example.com/a/b a example.com:5000/c");
    }

    @Test
    void wrongVariablesAreRejectedByName() {
        for (String setting : List.of(
                "QUORATE_REPOSITORY=example.com/a/b",
                "QUORATE_IMAGE=example.com/quorate:1",
                "QUORATE_IMAGE=quorate",
                "QUORATE_MAINTAINER=a@example.com")) {
            Outcome outcome = run(setting + " found");
            assertThat(outcome.exitCode()).isEqualTo(1);
            assertThat(outcome.err()).contains(setting.split("=", 2));
        }
    }

    @Test
    void chartManifestsAndPomNameThePublisher() throws Exception {
        String images = run("""
                GITHUB_SERVER_URL=https://github.com GITHUB_REPOSITORY=Some-One/fork
                QUORATE_MAINTAINER='Ada Example <ada@example.com>'
                publish
                for value in replicas=3 global.imageRegistry=mirror.example.com image.repository=own/build; do
                  helm template a dist/packaging/helm/quorate --kube-version 1.28.0 --set $value,image.tag=t | grep image:
                done
                """).succeeded();

        assertThat(images.lines().map(String::strip))
                .containsExactly(
                        "image: \"ghcr.io/some-one/quorate:t\"",
                        "image: \"mirror.example.com/quorate:t\"",
                        "image: \"own/build:t\"");
        assertThat(file("dist/packaging/kubernetes/servers.yaml"))
                .content()
                .contains("image: \"ghcr.io/some-one/quorate:1.2.3\"");
        assertThat(Files.readAllLines(file("dist/packaging/kubernetes/kustomization.yaml")))
                .containsSubsequence("configMapGenerator:", "  - name: quorate")
                .endsWith(
                        "  - name: ghcr.io/some-one/quorate",
                        "    newName: ghcr.io/some-one/quorate",
                        "    newTag: \"1.2.3\"");
        Document pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(file("pom.xml").toFile());
        XPath path = XPathFactory.newInstance().newXPath();
        assertThat(path.evaluate("/project/url", pom)).isEqualTo("https://github.com/Some-One/fork");
        assertThat(path.evaluate("normalize-space(/project/developers/developer)", pom))
                .isEqualTo("Some-One ada@example.com https://github.com/Some-One");
        assertThat(path.evaluate("/project/scm/connection", pom))
                .isEqualTo("scm:git:https://github.com/Some-One/fork.git");
    }

    @Test
    void withoutARepositoryNobodyIsNamed() {
        String _ = run("publish").succeeded();

        assertThat(file("pom.xml")).hasSameTextualContentAs(Archive.CHECKOUT.resolve("pom.xml"));
        assertThat(file("dist/packaging/kubernetes/servers.yaml")).content().contains("image: \"quorate:1.2.3\"");
    }

    @Test
    @Tag("long")
    void onlyACompleteRepositoryIsSignedForCentral() throws IOException {
        // The path of the agent's socket must be short.
        String output = run("""
                export GNUPGHOME=$(TMPDIR=/tmp mktemp -d)
                trap 'gpgconf --kill gpg-agent; rm -rf "$GNUPGHOME"' EXIT
                gpg -q --batch --passphrase '' --quick-generate-key ada@example.com ed25519
                sign() { tar -czf m.tar.gz m; "$0/dist/packaging/sign-for-central" m.tar.gz "$1" b.tar.gz 2>&1 || true; }
                mkdir -p m/io/quorate/{quorate,quorate-a}/1 bundle
                touch m/io/quorate/quorate/1/quorate-1.pom m/io/quorate/quorate-a/1/quorate-a-1{.pom,.jar,-sources.jar}
                sign other@example.com
                sign ada@example.com
                QUORATE_REPOSITORY=https://example.com/a/b publish
                cp pom.xml m/io/quorate/quorate/1/quorate-1.pom
                sign ada@example.com
                touch m/io/quorate/quorate-a/1/quorate-a-1-javadoc.jar
                sign ada@example.com
                tar -xzf b.tar.gz -C bundle
                for file in bundle/io/quorate/*/1/*.{pom,jar}; do gpg --verify "$file.asc" "$file"; done
                """).succeeded();

        assertThat(output)
                .containsSubsequence(
                        "no secret key other@example.com",
                        "The poms name no repository",
                        "quorate-a-1-javadoc.jar is missing",
                        "Upload b.tar.gz");
        try (var files = Files.walk(file("bundle"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".asc"))).hasSize(5);
        }
    }
}
