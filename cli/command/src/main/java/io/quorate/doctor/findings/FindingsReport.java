package io.quorate.doctor.findings;

import io.quorate.admin.Fields;
import io.quorate.command.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Findings as text, errors first: where, what is wrong, and what to do.
public final class FindingsReport {
    private static final int WIDTH = 100;
    private static final String INDENT = " ".repeat(9);
    private static final String REMEDY = "-> ";

    private FindingsReport() {}

    public static List<String> lines(Findings findings) {
        List<String> lines = new ArrayList<>();
        List<String> counts = new ArrayList<>();
        for (Severity severity : Severity.values()) {
            Map<Finding, Set<String>> merged = merge(findings, severity);
            merged.forEach((finding, where) -> {
                lines.addAll(places(severity, where));
                lines.addAll(Sentences.wrap(INDENT, finding.what(), WIDTH));
                if (!remedy(finding).isEmpty()) {
                    lines.addAll(Sentences.wrap(INDENT + REMEDY, remedy(finding), WIDTH));
                }
                lines.add("");
            });
            if (!merged.isEmpty()) {
                counts.add(Sentences.count(merged.size(), severity.word().toLowerCase(Locale.ROOT)));
            }
        }
        String verdict = counts.isEmpty() ? "Nothing is wrong" : findings.hasProblems() ? "" : "Nothing is wrong; ";
        lines.add(verdict + String.join(", ", counts) + ".");
        return lines;
    }

    /// For programs.
    public static List<Fields> fields(Findings findings) {
        return findings.all().stream()
                .map(finding -> new Fields()
                        .with("severity", finding.severity().name().toLowerCase(Locale.ROOT))
                        .with("where", finding.where())
                        .with("what", finding.what())
                        .with("remedy", remedy(finding)))
                .toList();
    }

    /// Combines equal findings of several places.
    private static Map<Finding, Set<String>> merge(Findings findings, Severity severity) {
        Map<Finding, Set<String>> places = new LinkedHashMap<>();
        for (Finding finding : findings.all()) {
            if (finding.severity() == severity) {
                Finding anywhere = new Finding(severity, "", finding.what(), finding.remedy(), finding.repair());
                places.computeIfAbsent(anywhere, ignored -> new LinkedHashSet<>())
                        .add(finding.where());
            }
        }
        return places;
    }

    /// On one line if they fit, else each on its own.
    private static List<String> places(Severity severity, Set<String> places) {
        String start = severity.word() + INDENT.substring(severity.word().length());
        String line = start + String.join(", ", places);
        return (line.length() <= WIDTH ? line : start + String.join("\n" + INDENT, places))
                .lines()
                .toList();
    }

    private static String remedy(Finding finding) {
        Repair repair = finding.repair();
        return repair == null ? finding.remedy() : "--repair can do this: " + repair.sentence();
    }

    /// Breaks text into lines.
    public static List<String> wrapped(String sentences) {
        return Sentences.wrap("", sentences, WIDTH);
    }
}
