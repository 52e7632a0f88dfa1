package io.quorate.doctor.findings;

import io.quorate.command.Sentences;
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
                parts.add(Sentences.count(count, severity.word().toLowerCase(Locale.ROOT)));
            }
        }
        boolean only = findings.count(Severity.ERROR) + findings.count(Severity.WARNING) == 0;
        return (only ? "Nothing is wrong; " : "") + String.join(", ", parts) + ".";
    }

    /// Breaks text into lines.
    public static List<String> wrapped(String sentences) {
        return Sentences.wrap("", sentences, WIDTH);
    }

    private static List<String> wrapped(String sentence, String mark) {
        return Sentences.wrap(" ".repeat(INDENT) + mark, sentence, WIDTH);
    }

    private static String pad(String word) {
        return word + " ".repeat(INDENT - word.length());
    }
}
