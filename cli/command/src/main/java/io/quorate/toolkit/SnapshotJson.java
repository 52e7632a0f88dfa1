package io.quorate.toolkit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.model.Invariant;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.io.IOException;
import java.io.PrintWriter;

/// The sizes of a snapshot's znodes in the JSON format of ncdu: a znode with children is an array of itself and its
/// children.
final class SnapshotJson {
    private SnapshotJson() {}

    static void print(Tree tree, PrintWriter out) throws IOException {
        JsonGenerator json = new JsonFactory().createGenerator(out).disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
        try (json) {
            json.writeStartArray();
            json.writeNumber(1);
            json.writeNumber(0);
            json.writeStartObject();
            json.writeStringField("progname", "SnapshotFormatter.java");
            json.writeStringField("progver", "0.01");
            json.writeNumberField("timestamp", System.currentTimeMillis());
            json.writeEndObject();
            print("/", Invariant.requireNonNull(tree.find("/"), "a tree has a root"), json);
            json.writeEndArray();
        }
        out.println();
    }

    private static void print(String name, Znode znode, JsonGenerator json) throws IOException {
        boolean parent = znode.childCount() > 0;
        if (parent) {
            json.writeStartArray();
        }
        json.writeStartObject();
        json.writeStringField("name", name);
        json.writeNumberField("asize", znode.dataLength());
        json.writeNumberField("dsize", znode.dataLength());
        json.writeNumberField("dev", 0);
        json.writeNumberField("ino", znode.storedStat().czxid());
        json.writeEndObject();
        if (parent) {
            for (Znode child : znode.childZnodes()) {
                print(child.nameString(), child, json);
            }
            json.writeEndArray();
        }
    }
}
