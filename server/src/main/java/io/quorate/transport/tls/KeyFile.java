package io.quorate.transport.tls;

import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A key store or a trust store: a file with certificates, and with a private key if it is a key store.
///
/// @param password of the file and of the key in it; null if there is none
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

        /// @param word a type or the ending of a file, in any case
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

    /// Without the password.
    @Override
    public String toString() {
        return path + " (" + form + ")";
    }
}
