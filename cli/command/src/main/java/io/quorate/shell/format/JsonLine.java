package io.quorate.shell.format;

import io.quorate.admin.Fields;
import io.quorate.admin.Json;
import io.quorate.admin.Numbers;
import io.quorate.command.PrintableText;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.Stat;
import io.quorate.subtree.ExportWriter;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The results of commands as JSON, one object per line.
public final class JsonLine {
    private JsonLine() {}

    /// An object on one line.
    public static String of(Fields fields) {
        return PrintableText.of(Json.line(fields));
    }

    /// The field `data` if it is text, else `base64`.
    public static Map<String, @Nullable String> data(byte @Nullable [] data) {
        String text = data == null ? null : ExportWriter.textOrNull(data);
        return data != null && text == null
                ? Collections.singletonMap("base64", Base64.getEncoder().encodeToString(data))
                : Collections.singletonMap("data", text);
    }

    public static Fields znode(String path, Stat stat) {
        return new Fields().with("path", path).with("stat", stat(stat));
    }

    public static Fields stat(Stat stat) {
        return new Fields()
                .with("czxid", Numbers.hex(stat.czxid()))
                .with("mzxid", Numbers.hex(stat.mzxid()))
                .with("pzxid", Numbers.hex(stat.pzxid()))
                .with("ctime", stat.ctime())
                .with("mtime", stat.mtime())
                .with("version", stat.version())
                .with("cversion", stat.cversion())
                .with("aversion", stat.aversion())
                .with("ephemeralOwner", Numbers.hex(stat.ephemeralOwner()))
                .with("dataLength", stat.dataLength())
                .with("numChildren", stat.numChildren());
    }

    public static List<Fields> acl(List<Acl> acl) {
        return acl.stream()
                .map(entry -> identity(entry.identity()).with("permissions", entry.letters()))
                .toList();
    }

    public static Fields identity(Identity identity) {
        return new Fields().with("scheme", identity.scheme()).with("id", identity.id());
    }
}
