package io.quorate.launch;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.probe.RunningServer;
import java.io.IOException;
import java.io.StringWriter;
import java.util.OptionalLong;

/// The status of a server as a JSON object on one line, for programs.
final class StatusJson {
    private StatusJson() {}

    /// @param highest the highest zxid of all servers
    static String line(RunningServer server, long highest) {
        ServerStatus status = ServerStatus.of(server);
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("server", server.name());
            json.writeStringField("state", status.state().name());
            json.writeBooleanField("serving", status.state().serving());
            if (status.zxid().isPresent()) {
                long zxid = status.zxid().getAsLong();
                json.writeStringField("zxid", "0x" + Long.toHexString(zxid));
                json.writeBooleanField("latest", zxid == highest);
            }
            if (status.connections().isPresent()) {
                json.writeNumberField("connections", status.connections().getAsInt());
            }
            OptionalLong outstanding = server.outstanding();
            if (outstanding.isPresent()) {
                json.writeNumberField("outstanding", outstanding.getAsLong());
            }
            // The version of a server that serves, else the reason why it does not.
            if (!status.remark().isEmpty()) {
                json.writeStringField(server.isServing() ? "version" : "reason", status.remark());
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new IllegalStateException("a text in memory cannot be written", e);
        }
        return text.toString();
    }
}
