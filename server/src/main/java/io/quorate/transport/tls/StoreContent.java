package io.quorate.transport.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The bytes and the password of a store at one moment. A renewal is detected by content, not by modification
/// time, since Kubernetes swaps whole directories behind a symbolic link.
///
/// @param bytes not a copy; callers must not modify it
/// @param password empty if there is none
record StoreContent(KeyFile file, byte[] bytes, String password) {
    /// For comparison, the JDK's `cacerts` has about 200 KB.
    private static final int MAX_BYTES = 16 << 20;

    static StoreContent read(KeyFile file) throws UnusableKeysException {
        byte[] bytes = file.form() == KeyFile.Form.PEM && Files.isDirectory(file.path())
                ? readSecret(file.path())
                : read(file.path(), "The store ");
        Path passwordPath = file.passwordPath();
        if (passwordPath == null) {
            return new StoreContent(file, bytes, Objects.requireNonNullElse(file.password(), ""));
        }
        byte[] saved = read(passwordPath, "The password file ");
        // Editors on Windows begin a file with a byte-order mark, and PowerShell writes UTF-16.
        boolean isUtf16 = saved.length > 1 && (saved[0] == (byte) 0xff || saved[0] == (byte) 0xfe);
        String text =
                new String(saved, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
        return new StoreContent(file, bytes, text.endsWith("\n") ? text.substring(0, text.length() - 1) : text);
    }

    /// A TLS secret of Kubernetes is a directory with the key and the certificate in separate files.
    private static byte[] readSecret(Path directory) throws UnusableKeysException {
        byte[] key = read(directory.resolve("tls.key"), "The key ");
        byte[] certificate = read(directory.resolve("tls.crt"), "The certificate ");
        byte[] both = Arrays.copyOf(key, key.length + certificate.length);
        System.arraycopy(certificate, 0, both, key.length, certificate.length);
        return both;
    }

    private static byte[] read(Path path, String kind) throws UnusableKeysException {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("it is larger than " + (MAX_BYTES >> 20) + " MB");
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new UnusableKeysException(kind + path + " does not exist.", e);
        } catch (AccessDeniedException e) {
            throw new UnusableKeysException(kind + path + " cannot be read: permission denied.", e);
        } catch (IOException e) {
            throw UnusableKeysException.of(kind + path + " cannot be read", e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoreContent content
                && file.equals(content.file)
                && Arrays.equals(bytes, content.bytes)
                && password.equals(content.password);
    }

    @Override
    public int hashCode() {
        return Objects.hash(file, Arrays.hashCode(bytes), password);
    }

    /// Omits the password.
    @Override
    public String toString() {
        return file.toString();
    }
}
