package io.quorate.shell.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.command.PrintableText;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.Stat;
import io.quorate.subtree.ExportWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The results of commands as JSON, one object per line.
public final class JsonLine {
    private static final JsonFactory FACTORY = new JsonFactory();

    private final JsonGenerator out;

    private JsonLine(JsonGenerator out) {
        this.out = out;
    }

    public interface Content {
        void write(JsonLine json) throws IOException;
    }

    /// An object on one line.
    public static String line(Content content) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            out.writeStartObject();
            content.write(new JsonLine(out));
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory cannot fail", e);
        }
        return PrintableText.of(text.toString());
    }

    public JsonLine text(String name, @Nullable String value) throws IOException {
        out.writeStringField(name, value);
        return this;
    }

    public JsonLine number(String name, long value) throws IOException {
        out.writeNumberField(name, value);
        return this;
    }

    public JsonLine bool(String name, boolean value) throws IOException {
        out.writeBooleanField(name, value);
        return this;
    }

    /// @param values strings or numbers
    public JsonLine list(String name, Collection<?> values) throws IOException {
        out.writeArrayFieldStart(name);
        for (Object value : values) {
            out.writeObject(value);
        }
        out.writeEndArray();
        return this;
    }

    /// As `data` if it is text, else as `base64`.
    public JsonLine data(byte @Nullable [] data) throws IOException {
        String text = data == null ? null : ExportWriter.textOrNull(data);
        if (data != null && text == null) {
            out.writeBinaryField("base64", data);
            return this;
        }
        return text("data", text);
    }

    public JsonLine stat(Stat stat) throws IOException {
        out.writeObjectFieldStart("stat");
        text("czxid", "0x" + Long.toHexString(stat.czxid()));
        text("mzxid", "0x" + Long.toHexString(stat.mzxid()));
        text("pzxid", "0x" + Long.toHexString(stat.pzxid()));
        number("ctime", stat.ctime());
        number("mtime", stat.mtime());
        number("version", stat.version());
        number("cversion", stat.cversion());
        number("aversion", stat.aversion());
        text("ephemeralOwner", "0x" + Long.toHexString(stat.ephemeralOwner()));
        number("dataLength", stat.dataLength());
        number("numChildren", stat.numChildren());
        out.writeEndObject();
        return this;
    }

    public JsonLine acl(List<Acl> acl) throws IOException {
        out.writeArrayFieldStart("acl");
        for (Acl entry : acl) {
            out.writeStartObject();
            identity(entry.identity());
            text("permissions", entry.letters());
            out.writeEndObject();
        }
        out.writeEndArray();
        return this;
    }

    public JsonLine identities(List<Identity> identities) throws IOException {
        out.writeArrayFieldStart("identities");
        for (Identity identity : identities) {
            out.writeStartObject();
            identity(identity);
            out.writeEndObject();
        }
        out.writeEndArray();
        return this;
    }

    private void identity(Identity identity) throws IOException {
        text("scheme", identity.scheme());
        text("id", identity.id());
    }
}
