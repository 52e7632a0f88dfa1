package io.quorate.command;

import io.quorate.client.Tls;
import io.quorate.transport.tls.KeyFile;
import io.quorate.transport.tls.KeyMaterial;
import io.quorate.transport.tls.UnusableKeysException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// TLS settings from `zookeeper.ssl.*`. The stores are read as a server reads them. As with ZooKeeper 3.10,
/// `client.keyStore` takes precedence over `keyStore`, which a server may use as well.
record TlsProperties(Properties properties) {
    private static final String PREFIX = "zookeeper.ssl.";

    private interface StoreReader<T> {
        T read(KeyFile file) throws UnusableKeysException;
    }

    /// @throws IOException naming the store or value that is invalid
    Tls tls() throws IOException {
        String keys = property("client.keyStore.location") == null ? "keyStore" : "client.keyStore";
        String protocol = property("protocol");
        try {
            SSLContext context = SSLContext.getInstance(protocol == null ? "TLS" : protocol);
            context.init(read(keys, KeyMaterial::keyManagers), read("trustStore", KeyMaterial::trustManagers), null);
            return new Tls(context, PropertyFlag.read(properties, PREFIX + "hostnameVerification", true));
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    /// Null if the store is not set.
    private <T> @Nullable T read(String store, StoreReader<T> reader) throws IOException {
        String location = property(store + ".location");
        if (location == null) {
            return null;
        }
        String passwordPath = property(store + ".passwordPath");
        try {
            return reader.read(new KeyFile(
                    Path.of(location),
                    form(store, location),
                    properties.getProperty(PREFIX + store + ".password"),
                    passwordPath == null ? null : Path.of(passwordPath)));
        } catch (UnusableKeysException e) {
            throw new IOException(PREFIX + store + ".location: " + e.getMessage(), e);
        }
    }

    private KeyFile.Form form(String store, String location) throws IOException {
        String type = property(store + ".type");
        KeyFile.Form form = KeyFile.Form.named(type == null ? location.substring(location.lastIndexOf('.') + 1) : type);
        if (form != null) {
            return form;
        }
        throw new IOException(
                type == null
                        ? PREFIX + store + ".location " + location + " does not end in .jks, .p12, .pem or .bcfks; set "
                                + PREFIX + store + ".type"
                        : PREFIX + store + ".type is '" + type + "'; expected JKS, PKCS12, PEM or BCFKS");
    }

    /// Null if it is absent or blank.
    private @Nullable String property(String key) {
        String value = properties.getProperty(PREFIX + key, "").strip();
        return value.isEmpty() ? null : value;
    }
}
