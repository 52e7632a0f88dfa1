package io.quorate.launch;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.ensemble.StopCheck;
import io.quorate.model.ServerId;
import io.quorate.probe.RunningServer;
import io.quorate.runtime.failover.StopVerdict.Answer;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Locale;
import java.util.OptionalLong;

/// The output of `status` as JSON objects of one line each, for programs.
final class StatusJson {
    private interface Content {
        void write(JsonGenerator json) throws IOException;
    }

    private StatusJson() {}

    /// @param highest the highest zxid of all servers
    static String line(RunningServer server, long highest) {
        ServerStatus status = ServerStatus.of(server);
        return object(json -> {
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
        });
    }

    /// With the fields of the HTTP route `/can-stop`.
    static String line(StopCheck check) {
        return object(json -> {
            json.writeFieldName("can_stop");
            if (check.answer() == Answer.UNKNOWN) {
                json.writeNull();
            } else {
                json.writeBoolean(check.answer() == Answer.YES);
            }
            json.writeStringField("verdict", check.answer().name().toLowerCase(Locale.ROOT));
            json.writeStringField("reason", check.reason());
            ServerId server = check.server();
            if (server != null) {
                json.writeNumberField("server_id", server.value());
            }
            json.writeArrayFieldStart("in_sync");
            for (ServerId voter : check.inSync()) {
                json.writeNumber(voter.value());
            }
            json.writeEndArray();
        });
    }

    private static String object(Content content) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            content.write(json);
            json.writeEndObject();
        } catch (IOException e) {
            throw new IllegalStateException("a text in memory cannot be written", e);
        }
        return text.toString();
    }
}
