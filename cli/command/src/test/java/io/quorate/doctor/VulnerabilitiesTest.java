package io.quorate.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ServerAddress;
import io.quorate.doctor.checks.VulnerabilityCheck;
import io.quorate.doctor.checks.ZooKeeperVulnerabilities;
import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.FindingsReport;
import io.quorate.probe.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What is published against ZooKeeper, and whom it is told of.
final class VulnerabilitiesTest {
    private static final Path ROOT = Path.of("../..");
    private static final Path POLICY = ROOT.resolve("SECURITY.md");

    private static final ZooKeeperVulnerabilities PUBLISHED = ZooKeeperVulnerabilities.parse("""
            date 2026-01-02
            # number  where   affected                  fixed in
            CVE-1     server  0-3.8.5 3.9.0-3.9.4       3.8.6 3.9.5
            CVE-2     client  3.9.0-3.9.9               3.9.10
            CVE-3     server  3.8.0-3.9.6               3.9.7
            """);

    private static String found(String... versions) {
        List<RunningServer> servers = Stream.of(versions)
                .map(version -> new RunningServer(
                        new ServerAddress("zk-" + version, 2181),
                        Map.of("srvr", "Zookeeper version: " + version + ", built on 2026-01-01\nMode: follower\n"),
                        ""))
                .toList();
        Findings findings = new Findings();
        VulnerabilityCheck.check(servers, PUBLISHED, findings);
        return String.join("\n", FindingsReport.lines(findings));
    }

    @Test
    void oneWarningNamesAllNumbersAndTheFirstReleaseWithoutThem() {
        assertThat(found("3.8.5", "3.8.5-0123456789012345678901234567890123456789"))
                .isEqualTo("""
                WARNING  zk-3.8.5:2181, zk-3.8.5-0123456789012345678901234567890123456789:2181
                         ZooKeeper 3.8.5 has known vulnerabilities: CVE-1, CVE-3 (as of 2026-01-02).
                         -> Upgrade to ZooKeeper 3.9.7 or newer, or migrate to Quorate. SECURITY.md explains each
                            number.

                1 warning.""");
        assertThat(found("3.4.14-beta")).contains("CVE-1 (as").contains("ZooKeeper 3.9.7 or newer");
        assertThat(found("3.9.7", "3.10.0", "3.9.4-quorate-0.1.0", "unknown")).isEqualTo("Nothing is wrong.");
    }

    @Test
    void theSecurityPolicyHasTheSameNumbersAndDate() throws IOException {
        ZooKeeperVulnerabilities published = ZooKeeperVulnerabilities.read();
        String policy = Files.readString(POLICY);

        assertThat(all("(?m)^\\| (CVE-[0-9-]+) \\|", policy))
                .containsExactlyElementsOf(published.all().stream()
                        .map(ZooKeeperVulnerabilities.Vulnerability::number)
                        .toList());
        assertThat(policy).contains("as of " + published.date() + ".");
    }

    @Test
    void theTestsThatItNamesExist() throws IOException {
        List<String> named = all("`([A-Z][A-Za-z]+Test\\.[a-z][A-Za-z0-9]+)`", Files.readString(POLICY));
        assertThat(named).isNotEmpty();
        for (String test : named) {
            int dot = test.indexOf('.');
            assertThat(source(test.substring(0, dot) + ".java"))
                    .as(test)
                    .contains("void " + test.substring(dot + 1) + "(");
        }
    }

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map((MatchResult result) -> result.group(1))
                .toList();
    }

    private static String source(String file) throws IOException {
        try (Stream<Path> modules = Files.walk(ROOT, 2)) {
            for (Path tests : modules.map(module -> module.resolve("src/test/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> found = Files.find(tests, 20, (path, _) -> path.endsWith(file))) {
                    var first = found.findFirst();
                    if (first.isPresent()) {
                        return Files.readString(first.get());
                    }
                }
            }
        }
        return "";
    }
}
