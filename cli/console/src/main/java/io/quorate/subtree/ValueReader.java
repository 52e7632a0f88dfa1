package io.quorate.subtree;

import io.quorate.subtree.ExportReader.ZnodeTooLargeException;
import io.quorate.subtree.FileValue.Field;
import io.quorate.subtree.Token.Kind;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reads the tokens of a file, and joins them to values. It keeps only the values that have an
/// anchor, and bounds the memory for those and for the current znode.
final class ValueReader {
    /// The memory for a value, which can be 2 bytes long in the file.
    private static final int VALUE_BYTES = 100;

    /// An exported file has four levels.
    private static final int MAX_DEPTH = 50;

    /// @param bytes with the values of its own aliases
    private record Anchored(FileValue value, long bytes) {}

    private final long maxBytes;
    private final Token.Source tokens;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private long anchorCount;
    private long anchoredBytes;

    /// Since the current znode began: the bytes taken from the file, and the size of the values.
    private long readBytes;

    private long valueBytes;

    /// @param name of the file; unless it stands for YAML, the content tells the format
    ValueReader(InputStream file, String name, long maxBytes) throws IOException {
        this.maxBytes = maxBytes;
        BufferedInputStream buffered = new BufferedInputStream(new Bounded(file));
        boolean isYaml =
                ExportFormat.ofName(name) == ExportFormat.YAML || ExportFormat.ofContent(buffered) == ExportFormat.YAML;
        FileText text = new FileText(buffered);
        tokens = isYaml ? new YamlTokens(text) : new JsonTokens(text);
    }

    void beginZnode() {
        readBytes = 0;
        valueBytes = 0;
    }

    /// How many anchors were read.
    long anchorCount() {
        return anchorCount;
    }

    Token nextToken() throws IOException {
        return tokens.next();
    }

    /// Reads the rest of the value that begins with `first`.
    FileValue value(Token first) throws IOException {
        return value(first, 0);
    }

    private FileValue value(Token first, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new InvalidFileException(first.line(), "values are nested more than " + MAX_DEPTH + " levels deep");
        }
        if (first.kind() == Kind.ALIAS) {
            return aliased(first);
        }
        long before = valueBytes;
        count(VALUE_BYTES + (long) first.text().length());
        FileValue value = new FileValue(
                first.kind(),
                first.line(),
                first.text(),
                first.kind() == Kind.LIST ? items(depth + 1) : List.of(),
                first.kind() == Kind.OBJECT ? fields(depth + 1) : Map.of());
        String anchor = first.anchor();
        if (anchor != null) {
            anchors.put(anchor, new Anchored(value, valueBytes - before));
            anchorCount++;
            anchoredBytes += valueBytes - before + anchor.length();
            check(anchoredBytes);
        }
        return value;
    }

    private FileValue aliased(Token alias) throws IOException {
        Anchored found = anchors.get(alias.text());
        if (found == null) {
            throw new InvalidFileException(
                    alias.line(), "no value above has the anchor &" + alias.text() + "; quote text that begins with *");
        }
        count(found.bytes());
        FileValue value = found.value();
        return new FileValue(value.kind(), alias.line(), value.text(), value.items(), value.fields());
    }

    private List<FileValue> items(int depth) throws IOException {
        List<FileValue> items = new ArrayList<>();
        for (Token token = tokens.next(); token.kind() != Kind.END; token = tokens.next()) {
            items.add(value(token, depth));
        }
        return items;
    }

    private Map<String, Field> fields(int depth) throws IOException {
        Map<String, Field> fields = new LinkedHashMap<>();
        List<FileValue> merged = new ArrayList<>();
        for (Token token = tokens.next(); token.kind() != Kind.END; token = tokens.next()) {
            FileValue name = value(token, depth);
            FileValue value = value(tokens.next(), depth);
            if (name.kind() == Kind.MERGE) {
                name.expect(merged.isEmpty(), "one << with a list, such as <<: [*first, *second]");
                merged.addAll(value.kind() == Kind.LIST ? value.items() : List.of(value));
            } else if (fields.put(nameOf(name), new Field(name.line(), value)) != null) {
                throw twice(name);
            }
        }
        // An object's own fields come first, and then those of the first that is merged.
        for (FileValue other : merged) {
            other.expect(other.kind() == Kind.OBJECT, "an object, or an alias of one, after <<");
            other.fields().forEach(fields::putIfAbsent);
        }
        return fields;
    }

    static String nameOf(FileValue name) throws InvalidFileException {
        name.expect(name.kind() == Kind.TEXT, "the name of a field");
        return name.text();
    }

    static InvalidFileException twice(FileValue name) {
        return new InvalidFileException(name.line(), "the field " + name.text() + " appears twice in one object");
    }

    private void count(long bytes) throws ZnodeTooLargeException {
        valueBytes += bytes;
        check(valueBytes);
    }

    private void check(long bytes) throws ZnodeTooLargeException {
        if (bytes > maxBytes) {
            throw new ZnodeTooLargeException(maxBytes);
        }
    }

    /// The parsers hold a whole scalar in memory, so the bound is also on what they read.
    private final class Bounded extends FilterInputStream {
        Bounded(InputStream file) {
            super(file);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            check(readBytes);
            int count = super.read(into, offset, length);
            readBytes += Math.max(0, count);
            return count;
        }
    }
}
