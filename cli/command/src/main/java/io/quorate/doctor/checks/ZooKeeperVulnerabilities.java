package io.quorate.doctor.checks;

import io.quorate.runtime.Resources;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The published vulnerabilities of Apache ZooKeeper releases, from the resource file beside this class.
///
/// @param date when the list was last compared with the published advisories
public record ZooKeeperVulnerabilities(String date, List<Vulnerability> all) {
    private static final String FILE = "zookeeper-vulnerabilities.txt";
    private static final String DATE = "date ";

    /// @param number such as `CVE-2019-0201`
    /// @param inServer whether a server has it, rather than a client
    /// @param fixed the first releases without it
    public record Vulnerability(String number, boolean inServer, List<Range> affected, List<Version> fixed) {
        boolean affects(Version release) {
            return inServer && affected.stream().anyMatch(range -> range.contains(release));
        }
    }

    /// Both ends are inclusive.
    public record Range(Version first, Version last) {
        private static Range parse(String text) {
            String[] ends = text.split("-", 2);
            return new Range(Version.parse(ends[0]), Version.parse(ends[ends.length - 1]));
        }

        private boolean contains(Version release) {
            return first.compareTo(release) <= 0 && last.compareTo(release) >= 0;
        }
    }

    public static ZooKeeperVulnerabilities read() {
        return parse(Resources.text(ZooKeeperVulnerabilities.class, FILE));
    }

    /// @param text as in the file: the date, then a line for each number; lines with a `#` are comments
    public static ZooKeeperVulnerabilities parse(String text) {
        List<String> lines = text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        return new ZooKeeperVulnerabilities(
                lines.getFirst().substring(DATE.length()),
                lines.stream()
                        .skip(1)
                        .map(ZooKeeperVulnerabilities::vulnerability)
                        .toList());
    }

    /// Columns are separated by two or more spaces, and the entries of a column by one.
    private static Vulnerability vulnerability(String line) {
        String[] columns = line.strip().split(" {2,}", 4);
        return new Vulnerability(
                columns[0],
                columns[1].equals("server"),
                Arrays.stream(columns[2].split(" ", -1)).map(Range::parse).toList(),
                Arrays.stream(columns[3].split(" ", -1)).map(Version::parse).toList());
    }

    /// Returns the server vulnerabilities of this release.
    List<Vulnerability> of(Version release) {
        return all.stream().filter(one -> one.affects(release)).toList();
    }

    /// The next release that has none of them.
    Optional<Version> firstWithout(Version release) {
        return all.stream()
                .flatMap(one -> one.fixed().stream())
                .filter(fixed -> fixed.compareTo(release) > 0 && of(fixed).isEmpty())
                .min(Version::compareTo);
    }
}
