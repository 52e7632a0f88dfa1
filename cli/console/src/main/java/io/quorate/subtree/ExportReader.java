package io.quorate.subtree;

import io.quorate.subtree.Token.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads an exported file, one znode after another. Only the current znode is in memory. The caller closes the stream.
///
/// People edit such files, and programs generate them. Whatever would be ignored or guessed is an error.
public final class ExportReader {
    /// The console's export reports in these fields what it has left out.
    private static final Set<String> REPORTS = Set.of("omitted", "omittedPaths", "notKept");

    /// A single znode takes more of the file than the reader was allowed to hold.
    public static final class ZnodeTooLargeException extends IOException {
        ZnodeTooLargeException(long maxBytes) {
            super("a znode takes more than " + maxBytes + " bytes of the file");
        }
    }

    /// The deepest znode at or above all that were read up to a line.
    private record CommonTop(String path, int line) {}

    private final ValueReader in;
    private final Set<String> fields = new HashSet<>();

    /// Each is above the one before. They locate a znode outside the root path, which may come last.
    private final List<CommonTop> tops = new ArrayList<>();

    private boolean inList;
    private @Nullable String path;

    /// @param name of the file; unless it stands for YAML, the content tells the format
    /// @param maxZnodeBytes how much of the file one znode may take, with the values of its aliases
    public ExportReader(InputStream file, String name, long maxZnodeBytes) throws IOException {
        in = new ValueReader(file, name, maxZnodeBytes);
    }

    /// The next znode; null at the end of a valid file.
    ///
    /// @throws InvalidFileException with the line and what was expected there
    public @Nullable ListedZnode next() throws IOException {
        in.beginZnode();
        if (!inList) {
            Token first = in.nextToken();
            // Text that is copied from a web page has them.
            expect(first.text().indexOf('\u00a0') < 0, first, "a plain space, not a no-break space (U+00A0)");
            expect(first.kind() == Kind.OBJECT, first, "an object with path and znodes");
            inList = true;
            if (!readFields()) {
                return null;
            }
        }
        Token token = in.nextToken();
        if (token.kind() != Kind.END) {
            return znode(in.value(token));
        }
        boolean unused = readFields();
        return null;
    }

    /// Returns the root path of the znodes. It may come last in the file, so call this after reading all znodes.
    public String path() {
        return Objects.requireNonNull(path, "the file was not read to its end");
    }

    /// Reads the fields of the outer object.
    ///
    /// @return true at the beginning of the list of znodes, false at the end of the file
    private boolean readFields() throws IOException {
        Token token = in.nextToken();
        for (; token.kind() != Kind.END; token = in.nextToken()) {
            FileValue name = in.value(token);
            if (!fields.add(ValueReader.nameOf(name))) {
                throw ValueReader.twice(name);
            }
            Token first = in.nextToken();
            switch (name.text()) {
                case "path" -> path = ZnodeFields.path(in.value(first));
                case "znodes" -> {
                    expect(first.kind() == Kind.LIST, first, "a list of znodes");
                    return true;
                }
                default -> skip(name, first);
            }
        }
        expect(path != null && fields.contains("znodes"), token, "path and znodes");
        checkEnd();
        return false;
    }

    /// Any other field may be a znode's, with too little indentation, or a second list with a typo.
    private void skip(FileValue name, Token first) throws IOException {
        long before = in.anchorCount();
        FileValue unused = in.value(first);
        String field = name.text();
        name.expect(!ZnodeFields.NAMES.contains(field), "path or znodes; move " + field + " into its znode");
        name.expect(
                REPORTS.contains(field) || field.startsWith("x-") || in.anchorCount() > before,
                "path or znodes, not " + field + "; begin the name of a field of your own with x-");
    }

    private void checkEnd() throws IOException {
        Token token = in.nextToken();
        while (token.kind() == Kind.NULL && token.text().isEmpty()) {
            // A line of three dashes, and nothing after it.
            token = in.nextToken();
        }
        expect(token.kind() == Kind.END_OF_FILE, token, "the end of the file; import one document at a time");
        for (CommonTop top : tops) {
            if (!ZnodePaths.isWithin(top.path(), path())) {
                throw new InvalidFileException(top.line(), "expected only znodes below " + path);
            }
        }
    }

    private ListedZnode znode(FileValue value) throws InvalidFileException {
        ExportedZnode znode = ZnodeFields.read(value);
        String top = tops.isEmpty() ? znode.path() : tops.getLast().path();
        if (tops.isEmpty() || !ZnodePaths.isWithin(znode.path(), top)) {
            while (!ZnodePaths.isWithin(znode.path(), top)) {
                top = top.substring(0, Math.max(1, top.lastIndexOf('/')));
            }
            tops.add(new CommonTop(top, value.line()));
        }
        return new ListedZnode(znode, value.line());
    }

    private static void expect(boolean met, Token token, String what) throws InvalidFileException {
        if (!met) {
            throw new InvalidFileException(token.line(), "expected " + what);
        }
    }
}
