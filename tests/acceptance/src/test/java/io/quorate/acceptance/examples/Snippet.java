package io.quorate.acceptance.examples;

import io.quorate.acceptance.harness.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A block of code in a README or in the manual.
///
/// @param place the page and the line
/// @param code without comments, indentation and empty lines, so that it is equal in both languages
/// @param example the file of which it is an excerpt: the last example that its section links, if that contains it
record Snippet(
        String place,
        String language,
        String code,
        @Nullable Path example) {
    private static final Pattern PART =
            Pattern.compile("(?ms)]\\(((?:\\.\\./)*examples/[^)#]+)\\)|^ *```(\\w*)\\n(.*?)^ *```$|^## ");

    /// Those of all pages.
    static List<Snippet> all() throws IOException {
        var snippets = new ArrayList<Snippet>();
        try (Stream<Path> top = Files.list(Archive.CHECKOUT);
                Stream<Path> docs = Files.walk(Archive.CHECKOUT.resolve("docs"))) {
            for (Path file : Stream.concat(top, docs).sorted().toList()) {
                String page = Archive.CHECKOUT.relativize(file).toString();
                if (page.matches("(README|docs).*\\.md")) {
                    snippets.addAll(of(page));
                }
            }
        }
        return snippets;
    }

    /// @param page relative to the checkout
    static List<Snippet> of(String page) throws IOException {
        Path file = Archive.CHECKOUT.resolve(page);
        String text = Files.readString(file);
        var snippets = new ArrayList<Snippet>();
        Path linked = null;
        for (Matcher part = PART.matcher(text); part.find(); ) {
            if (part.group(3) == null) {
                linked = part.group(1) == null
                        ? null
                        : file.resolveSibling(part.group(1)).normalize();
                continue;
            }
            long line = text.substring(0, part.start()).lines().count() + 1;
            String code = withoutComments(part.group(3));
            boolean isExcerpt = linked != null
                    && Files.isRegularFile(linked)
                    && withoutComments(Files.readString(linked)).contains(code);
            snippets.add(new Snippet(page + ":" + line, part.group(2), code, isExcerpt ? linked : null));
        }
        return snippets;
    }

    private static String withoutComments(String code) {
        return code.lines()
                .map(line -> line.replaceFirst("(^|\\s)(//|#).*", "").strip())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "\n", "\n"));
    }

    @Override
    public String toString() {
        return place;
    }
}
