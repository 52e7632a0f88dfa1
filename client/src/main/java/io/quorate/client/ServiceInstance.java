package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.quorate.model.HostPort;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// One instance of a service in a registry: its id, and where to reach it. An immutable value.
///
/// ```java
/// ServiceInstance.of("orders-1", "10.0.0.7", 8080).withSslPort(8443)
/// ```
///
/// It is stored as the JSON of Curator's service discovery, which Spring Cloud ZooKeeper and Dubbo
/// use too.
public final class ServiceInstance {
    static final int NO_PORT = 0;

    private final String id;
    private final String address;
    private final int port;
    private final int sslPort;
    private final boolean enabled;
    private final @Nullable String payload;

    ServiceInstance(String id, String address, int port, int sslPort, boolean enabled, @Nullable String payload) {
        this.id = id;
        this.address = address;
        this.port = port;
        this.sslPort = sslPort;
        this.enabled = enabled;
        this.payload = payload;
    }

    /// An enabled instance without a TLS port or a payload.
    ///
    /// @param id unique among the instances of the service; the name of the znode
    /// @param address a host name or an IP address, without a scheme or a port
    /// @param port 1 to 65535
    /// @throws IllegalArgumentException if one of them is invalid
    public static ServiceInstance of(String id, String address, int port) {
        return new ServiceInstance(checkId(id), checkAddress(address), checkPort(port), NO_PORT, true, null);
    }

    /// The id, which is unique among the instances of the service.
    public String id() {
        return id;
    }

    /// The host name or IP address. It is empty if another client has registered the instance
    /// without one.
    public String address() {
        return address;
    }

    /// The port. It is 0 if another client has registered the instance without one.
    public int port() {
        return port;
    }

    /// The port for TLS, if there is one.
    public OptionalInt sslPort() {
        return sslPort == NO_PORT ? OptionalInt.empty() : OptionalInt.of(sslPort);
    }

    /// Whether the instance wants requests. Curator's `ServiceProvider` skips one that does not.
    public boolean isEnabled() {
        return enabled;
    }

    /// The application's own data as JSON text, exactly as it was registered.
    public Optional<String> payload() {
        return Optional.ofNullable(payload);
    }

    /// A copy with a port for TLS.
    ///
    /// @throws IllegalArgumentException if `sslPort` is not from 1 to 65535
    public ServiceInstance withSslPort(int sslPort) {
        return new ServiceInstance(id, address, port, checkPort(sslPort), enabled, payload);
    }

    /// A copy that wants requests, or does not.
    public ServiceInstance withEnabled(boolean enabled) {
        return new ServiceInstance(id, address, port, sslPort, enabled, payload);
    }

    /// A copy with the application's own data. The JSON value `null` means no payload.
    ///
    /// A consumer that uses Curator expects one class of payloads, and **fails for the whole service**
    /// if one instance has another. Name that class in the member `"@class"`. Only a consumer of
    /// `Object` or `Map` reads an object without it, and none reads a plain array.
    ///
    /// @param json one JSON value, such as `{"@class":"com.example.Details","zone":"a"}`
    /// @throws IllegalArgumentException if it is not
    public ServiceInstance withPayload(String json) {
        if (!UTF_8.newEncoder().canEncode(requireNonNull(json, "json"))) {
            throw new IllegalArgumentException("The payload has an unpaired surrogate, which UTF-8 cannot encode.");
        }
        try {
            JsonReader reader = new JsonReader(json);
            String value = reader.nextIsNull() ? null : reader.rawValue();
            reader.end();
            return new ServiceInstance(id, address, port, sslPort, enabled, value);
        } catch (JsonReader.MalformedException e) {
            throw new IllegalArgumentException(
                    "The payload must be JSON, such as an object or a text in quotes: " + e.getMessage() + ".");
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof ServiceInstance that
                        && id.equals(that.id)
                        && address.equals(that.address)
                        && port == that.port
                        && sslPort == that.sslPort
                        && enabled == that.enabled
                        && Objects.equals(payload, that.payload));
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, address, port, sslPort, enabled, payload);
    }

    /// For logs. The payload is left out, as it may be large or secret.
    @Override
    public String toString() {
        String host = address.indexOf(':') >= 0 && !address.startsWith("[") ? "[" + address + "]" : address;
        return id + " at " + host + (port == NO_PORT ? "" : ":" + port)
                + (sslPort == NO_PORT ? "" : " (TLS: " + sslPort + ")") + (enabled ? "" : " (disabled)");
    }

    private static String checkId(String id) {
        if (requireNonNull(id, "id").isEmpty() || id.contains("/") || !io.quorate.model.ZnodePath.isValid("/" + id)) {
            throw new IllegalArgumentException("The id \"" + id + "\" cannot be the name of a znode. It must not be"
                    + " empty, \".\" or \"..\", nor contain a slash, a control character or an emoji.");
        }
        return id;
    }

    private static String checkAddress(String address) {
        int colon = requireNonNull(address, "address").indexOf(':');
        // An IPv6 address has at least two colons, and none after its bracket.
        boolean hasPort = (colon >= 0 && colon == address.lastIndexOf(':')) || address.contains("]:");
        if (address.isEmpty() || hasPort || address.chars().anyMatch(c -> c <= ' ' || c == '/')) {
            throw new IllegalArgumentException("The address \"" + address
                    + "\" must be a host name or an IP address, without a scheme or a port.");
        }
        return address;
    }

    private static int checkPort(int port) {
        if (port < 1 || port > HostPort.MAX_PORT) {
            throw new IllegalArgumentException(
                    "The port " + port + " must be from 1 to 65535. Give the port that the service has bound.");
        }
        return port;
    }
}
