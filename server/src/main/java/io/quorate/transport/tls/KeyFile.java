package io.quorate.transport.tls;

import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A key store or a trust store: a file with certificates and, in a key store, a private key.
///
/// @param password the password of the file and of its key; null if there is none
/// @param passwordPath a file with the password, which is read with the store and overrides `password`
public record KeyFile(
        Path path,
        Form form,
        @Nullable String password,
        @Nullable Path passwordPath) {
    /// The types of stores, by ZooKeeper's names.
    public enum Form {
        JKS,
        PEM,
        PKCS12,
        BCFKS;

        /// @param word a store type or a file extension, in any case
        /// @return null if it is unknown
        public static @Nullable Form named(String word) {
            return switch (word.toLowerCase(Locale.ROOT)) {
                case "jks" -> JKS;
                case "pem" -> PEM;
                case "p12", "pkcs12" -> PKCS12;
                case "bcfks" -> BCFKS;
                default -> null;
            };
        }
    }

    /// Without a password file.
    public KeyFile(Path path, Form form, @Nullable String password) {
        this(path, form, password, null);
    }

    /// Omits the password.
    @Override
    public String toString() {
        return path + " (" + form + ")";
    }
}
