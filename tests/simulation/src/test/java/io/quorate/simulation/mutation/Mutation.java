package io.quorate.simulation.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A bug to inject into the product. The file format is:
///
/// ```
/// A one-line title.
/// Details: which schedule triggers the bug, and which invariant should detect it.
/// A line may end with a sentence such as "Needs disasters."
/// --- path/of/a/Source.java
/// @@
///  a context line
/// -a removed line
/// +an added line
/// ```
///
/// The context lines and removed lines must match exactly one run of consecutive source lines, ignoring
/// indentation. A mutation may change several files, and several places in a file, each under its own `@@`.
///
/// @param needs what the bug needs and few storms or none have by default: `operators` for reconfigurations,
///     `ZooKeepers` as peers, `disasters` that lose data; or runs of its own: `recipes`, `supervisor`, or the
///     random operator's `sequences`
/// @param changes the changes by source path, relative to the root of the repository
record Mutation(String name, String title, Set<String> needs, Map<String, List<Change>> changes) {
    /// Replaces the lines `before` with the lines `after`.
    record Change(List<String> before, List<String> after) {}

    private static final String SOURCE = "--- ";
    private static final String PLACE = "@@";
    private static final Pattern NEEDS = Pattern.compile("(?m)Needs (\\w+)\\.$");

    /// Sorted by name.
    static List<Mutation> all() throws IOException {
        Path directory = MutationSearch.root().resolve("tests/simulation/src/test/resources/mutations");
        List<Mutation> mutations = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString().replaceFirst("\\.txt$", "");
                mutations.add(parse(name, Files.readString(file)));
            }
        }
        return mutations;
    }

    static Mutation parse(String name, String text) {
        List<String> lines = text.lines().toList();
        Map<String, List<Change>> changes = new LinkedHashMap<>();
        List<Change> ofSource = new ArrayList<>();
        for (String line : lines) {
            if (line.startsWith(SOURCE)) {
                ofSource = new ArrayList<>();
                changes.put(line.substring(SOURCE.length()).strip(), ofSource);
            } else if (line.startsWith(PLACE)) {
                ofSource.add(new Change(new ArrayList<>(), new ArrayList<>()));
            } else if (!ofSource.isEmpty() && !line.isBlank()) {
                addLine(name, line, ofSource.getLast());
            }
        }
        if (changes.isEmpty() || changes.values().stream().anyMatch(List::isEmpty)) {
            throw new IllegalArgumentException("the mutation " + name + " changes nothing");
        }
        Set<String> needs = new HashSet<>();
        NEEDS.matcher(text).results().forEach(need -> needs.add(need.group(1)));
        if (changes.keySet().stream().anyMatch(path -> path.contains("/runtime/membership/"))) {
            needs.add("supervisor");
        }
        return new Mutation(name, lines.getFirst(), needs, changes);
    }

    private static void addLine(String name, String line, Change change) {
        String content = line.substring(1).strip();
        switch (line.charAt(0)) {
            case ' ' -> {
                change.before().add(content);
                change.after().add(content);
            }
            case '-' -> change.before().add(content);
            case '+' -> change.after().add(content);
            default ->
                throw new IllegalArgumentException(
                        "the mutation " + name + " has the line '" + line + "', expected it to begin with ' ', - or +");
        }
    }

    /// The mutated source texts, by path.
    ///
    /// @throws IllegalStateException if the mutation does not match the sources
    Map<String, String> mutate(Sources sources) throws IOException {
        Map<String, String> mutated = new LinkedHashMap<>();
        for (Map.Entry<String, List<Change>> entry : changes.entrySet()) {
            List<String> lines = sources.of(entry.getKey()).lines().toList();
            for (Change change : entry.getValue()) {
                lines = apply(change, lines, entry.getKey());
            }
            mutated.put(entry.getKey(), String.join("\n", lines) + "\n");
        }
        return mutated;
    }

    /// Provides a source text by its path relative to the root of the repository.
    interface Sources {
        String of(String path) throws IOException;
    }

    private List<String> apply(Change change, List<String> lines, String source) {
        List<String> stripped = lines.stream().map(String::strip).toList();
        List<String> before = change.before();
        int found = Collections.indexOfSubList(stripped, before);
        if (found != Collections.lastIndexOfSubList(stripped, before)) {
            throw new IllegalStateException(
                    "the mutation " + name + " fits more than one place of " + source + ": " + before);
        }
        if (found < 0) {
            throw new IllegalStateException(
                    "the mutation " + name + " does not fit " + source + " any more; it looks for " + before);
        }
        List<String> changed = new ArrayList<>(lines.subList(0, found));
        changed.addAll(change.after());
        changed.addAll(lines.subList(found + before.size(), lines.size()));
        return changed;
    }
}
