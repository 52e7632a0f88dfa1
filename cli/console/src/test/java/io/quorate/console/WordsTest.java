package io.quorate.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Whether everything on the pages has a Chinese text.
final class WordsTest {
    private static final Path PAGES = Path.of("src/main/resources/console");
    private static final Path ADMIN = Path.of("../../server/src/main/java");
    private static final Path SERVER = Path.of("../../core/src/main/java");

    private static final String LITERAL = "('(?:[^'\\\\]|\\\\.)*'|\"(?:[^\"\\\\]|\\\\.)*\")";
    private static final Pattern TRANSLATED = Pattern.compile("\\bt\\(\\s*" + LITERAL);
    private static final Pattern SENTENCE = Pattern.compile("Sentence\\.of\\(\\s*" + LITERAL);

    /// A key of a table, quoted or not, and its value.
    private static final Pattern ENTRY = Pattern.compile("(?m)^  (?:" + LITERAL + "|(\\w+)):\\s*" + LITERAL + ",$");

    @Test
    void everyTextOfThePagesHasAChineseOne() {
        assertThat(words(read(PAGES, ".js"))).containsAll(found(TRANSLATED, pages()));
    }

    @Test
    void everySentenceOfAnElectionHasAChineseOne() {
        Set<String> sentences = found(SENTENCE, read(SERVER, ".java"));
        assertThat(sentences).isNotEmpty();
        assertThat(words(read(PAGES.resolve("words/elections.js"), ".js")))
                .containsExactlyInAnyOrderElementsOf(sentences);
    }

    @Test
    void everySentenceOfAConditionHasAChineseOne() {
        String checks = read(ADMIN.resolve("io/quorate/admin/conditions"), ".java")
                + read(ADMIN.resolve("io/quorate/transport"), ".java");
        Set<String> sentences = found(SENTENCE, checks);
        assertThat(sentences).isNotEmpty();
        assertThat(words(read(PAGES.resolve("words/conditions.js")))).containsExactlyInAnyOrderElementsOf(sentences);
    }

    /// Also texts in tables, which are translated where they are shown, and names that the server replies with.
    @Test
    void everyChineseTextIsUsed() {
        String sources = pages() + read(Path.of("src/main/java"), ".java") + read(ADMIN, ".java");
        String tables = read(PAGES.resolve("words/console.js")) + read(PAGES.resolve("words/overview.js"));
        assertThat(words(tables)).allMatch(word -> isUsed(word, sources));
    }

    /// The pages recognise these sentences by their wording.
    @Test
    void theServerStillSaysEverySentenceWithValues() {
        String sources = Stream.of(
                        Path.of("src/main/java"),
                        ADMIN.resolve("io/quorate/runtime/rules"),
                        Path.of("../../client/src/main/java/io/quorate/client/ZnodePath.java"))
                .map(root -> read(root, ".java"))
                .collect(Collectors.joining())
                .replaceAll("\"\\s*\\+\\s*\"", "")
                .replace("\\\"", "\"");
        List<String> parts = words(read(PAGES.resolve("words/inputs.js"))).stream()
                .flatMap(sentence -> Stream.of(sentence.split("\\{\\w+}")))
                .toList();
        assertThat(parts)
                .isNotEmpty()
                .filteredOn(part -> !sources.contains(part))
                .isEmpty();
    }

    private static boolean isUsed(String word, String sources) {
        return sources.contains("'" + word + "'")
                || sources.contains('"' + word + '"')
                || sources.contains(word + ": ");
    }

    private static Set<String> words(String tables) {
        return ENTRY.matcher(tables)
                .results()
                .map(entry -> entry.group(1) == null ? entry.group(2) : text(entry.group(1)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> found(Pattern pattern, String sources) {
        return pattern.matcher(sources)
                .results()
                .map(match -> text(match.group(1)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String text(String literal) {
        return literal.substring(1, literal.length() - 1).replaceAll("\\\\(.)", "$1");
    }

    /// Without the tables of words.
    private static String pages() {
        return sources(PAGES, ".js").stream()
                .filter(file -> !file.toString().contains("words"))
                .map(WordsTest::read)
                .collect(Collectors.joining("\n"));
    }

    private static String read(Path root, String type) {
        return sources(root, type).stream().map(WordsTest::read).collect(Collectors.joining("\n"));
    }

    private static List<Path> sources(Path root, String type) {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(type)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
