package io.quorate.subtree;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.client.ZnodePath;
import io.quorate.model.Acl;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads an exported file, one znode after another. Only the current znode is in memory. The caller closes the stream.
public final class ExportReader {
    /// The memory for an entry of an ACL, which can be 5 bytes long in the file.
    private static final int ACL_ENTRY_BYTES = 100;

    /// A single znode takes more of the file than the reader was allowed to hold.
    public static final class ZnodeTooLargeException extends IOException {
        ZnodeTooLargeException(long maxBytes) {
            super("a znode takes more than " + maxBytes + " bytes of the file");
        }
    }

    private final long maxZnodeBytes;
    private final boolean strict;
    private final JsonParser in;
    private long znodeBytes;
    private boolean hasList;
    private boolean inList;
    private @Nullable String path;

    /// The deepest znode at or above all that were read.
    private @Nullable String commonTop;

    /// @param name of the file; unless it stands for YAML, the content tells the format
    /// @param maxZnodeBytes how much of the file one znode may take
    /// @param strict whether a znode with an unknown field is an error
    public ExportReader(InputStream file, String name, long maxZnodeBytes, boolean strict) throws IOException {
        this.maxZnodeBytes = maxZnodeBytes;
        this.strict = strict;
        BufferedInputStream buffered = new BufferedInputStream(new Bounded(file));
        ExportFormat format =
                ExportFormat.ofName(name) == ExportFormat.YAML ? ExportFormat.YAML : ExportFormat.ofContent(buffered);
        this.in = format.factory().createParser(buffered).disable(JsonParser.Feature.AUTO_CLOSE_SOURCE);
    }

    /// The next znode; null at the end of a valid file.
    ///
    /// @throws IOException with the line and what was expected there
    public @Nullable ExportedZnode next() throws IOException {
        try {
            znodeBytes = 0;
            return advance() ? znode() : null;
        } catch (JsonProcessingException e) {
            // The YAML parser wraps the failures of its stream.
            checkSize();
            throw e;
        }
    }

    /// Returns the root path of the znodes. It may come last in the file, so call this after reading all znodes.
    public String path() {
        return Objects.requireNonNull(path, "the file was not read to its end");
    }

    /// @return whether a znode begins
    private boolean advance() throws IOException {
        if (inList) {
            if (in.nextToken() == JsonToken.START_OBJECT) {
                return true;
            }
            expect(in.currentToken() == JsonToken.END_ARRAY, "a znode with a path");
            inList = false;
        } else {
            expect(in.nextToken() == JsonToken.START_OBJECT, "an object with path and znodes");
        }
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String field = in.currentName();
            in.nextToken();
            switch (field) {
                case "path" -> path = readPath();
                case "znodes" -> {
                    expect(!hasList && in.currentToken() == JsonToken.START_ARRAY, "one list of znodes");
                    hasList = true;
                    inList = true;
                    return advance();
                }
                default -> in.skipChildren();
            }
        }
        expect(path != null && hasList, "path and znodes");
        expect(commonTop == null || ZnodePaths.isWithin(commonTop, path()), "only znodes below " + path);
        return false;
    }

    private ExportedZnode znode() throws IOException {
        String own = "";
        byte[] data = {};
        List<Acl> acl = Acl.OPEN;
        int counter = -1;
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String field = in.currentName();
            in.nextToken();
            switch (field) {
                case "path" -> own = readPath();
                case "data" -> data = readText().getBytes(StandardCharsets.UTF_8);
                case "base64" -> data = in.getBinaryValue();
                case "acl" -> acl = readAcl();
                case "counter" -> counter = in.getValueAsInt();
                default -> {
                    expect(!strict, "path, data, base64, acl or counter");
                    in.skipChildren();
                }
            }
        }
        expect(!own.isEmpty() && in.currentToken() == JsonToken.END_OBJECT, "a znode with a path");
        String top = commonTop == null ? own : commonTop;
        while (!ZnodePaths.isWithin(own, top)) {
            top = top.substring(0, Math.max(1, top.lastIndexOf('/')));
        }
        commonTop = top;
        return new ExportedZnode(own, data, acl, counter);
    }

    private String readText() throws IOException {
        expect(in.currentToken() != null && in.currentToken().isScalarValue(), "text");
        return in.getText();
    }

    private String readPath() throws IOException {
        String text = readText();
        try {
            ZnodePath.check(text);
        } catch (IllegalArgumentException e) {
            expect(false, "the path of a znode: " + e.getMessage());
        }
        return text;
    }

    private List<Acl> readAcl() throws IOException {
        String form = "a list of scheme:id:permissions, of the letters cdrwa";
        expect(in.currentToken() == JsonToken.START_ARRAY, form);
        List<Acl> acl = new ArrayList<>();
        while (in.nextToken() == JsonToken.VALUE_STRING) {
            Acl entry = AclEntry.parse(in.getText());
            expect(entry != null, form);
            acl.add(entry);
            znodeBytes += ACL_ENTRY_BYTES;
            checkSize();
        }
        expect(in.currentToken() == JsonToken.END_ARRAY, form);
        return acl;
    }

    private void expect(boolean met, String what) throws IOException {
        if (!met) {
            throw new IOException("line " + in.currentLocation().getLineNr() + ": expected " + what);
        }
    }

    private void checkSize() throws ZnodeTooLargeException {
        if (znodeBytes > maxZnodeBytes) {
            throw new ZnodeTooLargeException(maxZnodeBytes);
        }
    }

    /// The parsers hold a whole value in memory, so the bound is on what they read.
    private final class Bounded extends FilterInputStream {
        Bounded(InputStream file) {
            super(file);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            checkSize();
            int count = super.read(into, offset, length);
            znodeBytes += Math.max(0, count);
            return count;
        }

        @Override
        public void close() {
            // The YAML parser closes its source at the end of the input.
        }
    }
}
