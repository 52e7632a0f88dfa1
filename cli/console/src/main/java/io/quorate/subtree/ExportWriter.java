package io.quorate.subtree;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.quorate.model.Acl;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Writes an exported file, one znode after another.
public final class ExportWriter implements AutoCloseable {
    /// The time of the YAML parser grows with the square of a word's length: 1.5 s for a megabyte of data.
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(16 * 1024, new byte[] {'\n'});

    private final JsonGenerator out;

    /// @param out a JSON or YAML generator; its target stays open
    /// @param path the root path of the znodes
    public ExportWriter(JsonGenerator out, String path) throws IOException {
        this(out, path, new Omissions());
    }

    /// For the console's page, which shows the omissions, and saves the file without them.
    public ExportWriter(JsonGenerator out, String path, Omissions omissions) throws IOException {
        this.out = out.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
        out.writeStartObject();
        out.writeStringField("path", path);
        if (omissions.count() > 0) {
            out.writeNumberField("omitted", omissions.count());
            out.writeArrayFieldStart("omittedPaths");
            for (String omitted : omissions.paths()) {
                out.writeString(omitted);
            }
            out.writeEndArray();
        }
        out.writeArrayFieldStart("znodes");
    }

    public void write(ZnodeCopy copy) throws IOException {
        ExportedZnode znode = copy.at(copy.path());
        out.writeStartObject();
        out.writeStringField("path", znode.path());
        String text = textOrNull(znode.data());
        if (text == null) {
            Base64.Encoder encoder = out instanceof YAMLGenerator ? LINES : Base64.getEncoder();
            out.writeStringField("base64", encoder.encodeToString(znode.data()));
        } else {
            out.writeStringField("data", text);
        }
        if (!znode.acl().equals(Acl.OPEN)) {
            out.writeArrayFieldStart("acl");
            for (Acl entry : znode.acl()) {
                out.writeString(AclEntry.format(entry));
            }
            out.writeEndArray();
        }
        if (znode.counter() >= 0) {
            out.writeNumberField("counter", znode.counter());
        }
        out.writeEndObject();
    }

    /// Null if the data are not UTF-8, or have control characters other than tabs and line ends.
    public static @Nullable String textOrNull(byte[] data) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(data))
                    .toString();
            return text.chars().allMatch(c -> c >= ' ' || c == '\n' || c == '\t' || c == '\r') ? text : null;
        } catch (CharacterCodingException ignored) {
            return null;
        }
    }

    /// Ends the file.
    @Override
    public void close() throws IOException {
        out.writeEndArray();
        out.writeEndObject();
        out.close();
    }
}
