package io.quorate.subtree;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.quorate.model.Acl;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Writes an exported file, one znode after another. Only {@link #finish} makes it a file that can be imported.
public final class ExportWriter {
    /// The time of the YAML parser grows with the square of a word's length: 1.5 s for a megabyte of data.
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(16 * 1024, new byte[] {'\n'});

    private final JsonGenerator out;

    /// @param out a JSON or YAML generator; its target stays open
    /// @param path the root path of the znodes
    public ExportWriter(JsonGenerator out, String path) throws IOException {
        this(out, path, new Omissions(), new NotKept());
    }

    /// For the console's page, which shows the two reports, and saves the file without them.
    public ExportWriter(JsonGenerator out, String path, Omissions omissions, NotKept notKept) throws IOException {
        this.out = out.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
        comment(YamlFrame.FIRST);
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
        if (!notKept.sentences().isEmpty()) {
            out.writeArrayFieldStart("notKept");
            for (String sentence : notKept.sentences()) {
                out.writeString(sentence);
            }
            out.writeEndArray();
        }
        out.writeArrayFieldStart("znodes");
    }

    public void write(ZnodeCopy copy) throws IOException {
        ExportedZnode znode = copy.content();
        out.writeStartObject();
        out.writeStringField("path", znode.path());
        writeData(znode.data());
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
        if (znode.type().equals(ZnodeType.CONTAINER)) {
            out.writeBooleanField("container", true);
        } else if (znode.type().ttlMillis() > 0) {
            out.writeNumberField("ttl", znode.type().ttlMillis());
        }
        out.writeEndObject();
    }

    /// `data: null` cannot stand for a null value: programs write it for an absent field, which means empty data.
    private void writeData(byte @Nullable [] data) throws IOException {
        String text = data == null ? null : textOrNull(data);
        if (data == null) {
            out.writeBooleanField("nullData", true);
        } else if (text == null) {
            Base64.Encoder encoder = out instanceof YAMLGenerator ? LINES : Base64.getEncoder();
            out.writeStringField("base64", encoder.encodeToString(data));
        } else {
            out.writeStringField("data", text);
        }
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

    /// Ends the file. Do not call this after a failure: a part would look like the whole.
    public void finish() throws IOException {
        out.writeEndArray();
        out.writeEndObject();
        out.close();
        comment(YamlFrame.LAST);
    }

    /// The generator cannot write comments.
    private void comment(String line) throws IOException {
        if (out instanceof YAMLGenerator && out.getOutputTarget() instanceof Writer text) {
            text.write(line + "\n");
            text.flush();
        }
    }
}
