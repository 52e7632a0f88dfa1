package io.quorate.client;

import static io.quorate.client.ServiceInstance.NO_PORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.JsonReader.MalformedException;
import io.quorate.model.HostPort;
import org.jspecify.annotations.Nullable;

/// The data of an instance's znode: the JSON of Curator's `JsonInstanceSerializer`.
final class InstanceJson {
    /// Leaves room for the path and the ACL within the servers' default limit of a request.
    private static final int MAX_BYTES = 1_000_000;

    private InstanceJson() {}

    /// @throws IllegalArgumentException if the JSON is larger than 1,000,000 bytes
    static byte[] write(String service, ServiceInstance instance, long registeredAtMillis) {
        StringBuilder json = new StringBuilder(256);
        quote(json.append("{\"name\":"), service);
        quote(json.append(",\"id\":"), instance.id());
        quote(json.append(",\"address\":"), instance.address());
        json.append(",\"port\":").append(portOrNull(instance.port()));
        json.append(",\"sslPort\":").append(portOrNull(instance.sslPort().orElse(NO_PORT)));
        json.append(",\"payload\":").append(instance.payload().orElse("null"));
        json.append(",\"registrationTimeUTC\":").append(registeredAtMillis);
        json.append(",\"serviceType\":\"DYNAMIC\",\"uriSpec\":null");
        // Old releases of Curator reject the member, and later ones assume true without it.
        json.append(instance.isEnabled() ? "}" : ",\"enabled\":false}");
        byte[] data = json.toString().getBytes(UTF_8);
        if (data.length > MAX_BYTES) {
            throw new IllegalArgumentException("The instance " + instance.id() + " takes " + data.length
                    + " bytes, and the limit is " + MAX_BYTES + ". Use a smaller payload.");
        }
        return data;
    }

    /// Returns the instance, or null unless `data` is a JSON object with an `id` or an `address`.
    /// The instance's id is `znodeName`, as only that is certain to be unique.
    static @Nullable ServiceInstance read(String znodeName, byte @Nullable [] data) {
        try {
            return data == null ? null : read(znodeName, new JsonReader(new String(data, UTF_8)));
        } catch (MalformedException | NumberFormatException e) {
            return null;
        }
    }

    private static @Nullable ServiceInstance read(String id, JsonReader json) throws MalformedException {
        boolean hasId = false;
        String address = "";
        int port = NO_PORT;
        int sslPort = NO_PORT;
        boolean enabled = true;
        String payload = null;
        for (boolean more = json.beginObject(); more; more = json.nextMember()) {
            String name = json.name();
            if (json.nextIsNull()) {
                continue;
            }
            hasId |= name.equals("id");
            switch (name) {
                case "address" -> address = json.string();
                case "port" -> port = port(scalar(json));
                case "sslPort" -> sslPort = port(scalar(json));
                case "enabled" -> enabled = !scalar(json).equals("false");
                case "payload" -> payload = json.rawValue();
                default -> json.skipValue();
            }
        }
        json.end();
        return hasId || !address.isEmpty() ? new ServiceInstance(id, address, port, sslPort, enabled, payload) : null;
    }

    /// Curator accepts numbers and booleans in quotes, so scripts may have written them.
    private static String scalar(JsonReader json) throws MalformedException {
        return json.nextIsString() ? json.string() : json.rawValue();
    }

    /// Some frameworks write 0 or -1 for no port.
    private static int port(String number) {
        int port = Integer.parseInt(number);
        return port < 1 || port > HostPort.MAX_PORT ? NO_PORT : port;
    }

    private static String portOrNull(int port) {
        return port == NO_PORT ? "null" : Integer.toString(port);
    }

    private static void quote(StringBuilder json, String text) {
        json.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                json.append('\\').append(c);
            } else if (c < ' ' || Character.isSurrogate(c)) {
                json.append("\\u").append(String.format("%04x", (int) c));
            } else {
                json.append(c);
            }
        }
        json.append('"');
    }
}
