package io.quorate.doctor.findings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Findings as text, errors first: where, what is wrong, and what to do.
public final class FindingsReport {
    private static final int WIDTH = 100;
    private static final int INDENT = 9;
    private static final String REMEDY = "-> ";

    private FindingsReport() {}

    public static List<String> lines(Findings findings) {
        List<String> lines = new ArrayList<>();
        for (Severity severity : Severity.values()) {
            for (Finding finding : merge(findings.all())) {
                if (finding.severity() == severity) {
                    lines.addAll(
                            (pad(severity.word()) + finding.where()).lines().toList());
                    lines.addAll(wrapped(finding.what(), ""));
                    if (!remedy(finding).isEmpty()) {
                        lines.addAll(wrapped(remedy(finding), REMEDY));
                    }
                    lines.add("");
                }
            }
        }
        lines.add(sum(findings));
        return lines;
    }

    /// Combines equal findings of several places.
    private static List<Finding> merge(List<Finding> findings) {
        Map<Finding, List<String>> places = new LinkedHashMap<>();
        for (Finding finding : findings) {
            Finding anywhere = new Finding(finding.severity(), "", finding.what(), finding.remedy(), finding.repair());
            places.computeIfAbsent(anywhere, ignored -> new ArrayList<>()).add(finding.where());
        }
        List<Finding> together = new ArrayList<>();
        places.forEach((finding, where) -> together.add(new Finding(
                finding.severity(),
                places(where.stream().distinct().toList()),
                finding.what(),
                finding.remedy(),
                finding.repair())));
        return together;
    }

    /// On one line if they fit, else each on its own.
    private static String places(List<String> places) {
        String line = String.join(", ", places);
        return line.length() <= WIDTH - INDENT ? line : String.join("\n" + " ".repeat(INDENT), places);
    }

    private static String remedy(Finding finding) {
        Repair repair = finding.repair();
        if (repair == null) {
            return finding.remedy();
        }
        return "--repair can do this: " + repair.sentence();
    }

    static String sum(Findings findings) {
        if (findings.all().isEmpty()) {
            return "Nothing is wrong.";
        }
        List<String> parts = new ArrayList<>();
        for (Severity severity : Severity.values()) {
            long count = merge(findings.all()).stream()
                    .filter(finding -> finding.severity() == severity)
                    .count();
            if (count > 0) {
                String word = severity.word().toLowerCase(Locale.ROOT);
                parts.add(count + " " + word + (count == 1 ? "" : "s"));
            }
        }
        boolean only = findings.count(Severity.ERROR) + findings.count(Severity.WARNING) == 0;
        return (only ? "Nothing is wrong; " : "") + String.join(", ", parts) + ".";
    }

    /// Breaks text into lines.
    public static List<String> wrapped(String sentences) {
        return wrapped(sentences, 0, "");
    }

    private static List<String> wrapped(String sentence, String mark) {
        return wrapped(sentence, INDENT, mark);
    }

    private static List<String> wrapped(String sentence, int indent, String mark) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(" ".repeat(indent)).append(mark);
        int empty = line.length();
        for (String word : sentence.split("\\s+", -1)) {
            if (line.length() > empty && line.length() + 1 + word.length() > WIDTH) {
                lines.add(line.toString());
                line = new StringBuilder(" ".repeat(indent + mark.length()));
                empty = line.length();
            }
            line.append(line.length() > empty ? " " : "").append(word);
        }
        lines.add(line.toString());
        return lines;
    }

    private static String pad(String word) {
        return word + " ".repeat(INDENT - word.length());
    }
}
