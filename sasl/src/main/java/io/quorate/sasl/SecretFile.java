package io.quorate.sasl;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// A file with the password that all servers of an ensemble share. It is read for each login, so a replaced password
/// stops working without a restart.
public final class SecretFile {
    /// The user name under which servers log in with the secret.
    public static final String USER = "quorate";

    /// A recorded DIGEST-MD5 exchange lets its reader try passwords offline.
    private static final int MIN_LENGTH = 16;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final Path file;
    private volatile String last;

    /// @throws LoginFailure if the file cannot be used; the message does not show its content
    public SecretFile(Path file) throws LoginFailure {
        this.file = file;
        last = read(file);
    }

    /// Creates a login for both sides of a connection between servers, without a JAAS configuration.
    public Login login() {
        return Login.withSecret(this);
    }

    /// Returns the former secret while the file is missing or is being written. May block.
    public String secret() {
        try {
            last = read(file);
        } catch (LoginFailure ignored) {
            // An election must not fail because an operator copies the file at this moment.
        }
        return last;
    }

    private static String read(Path file) throws LoginFailure {
        String problem;
        try {
            String secret = Files.readString(file).replace(BYTE_ORDER_MARK, "").strip();
            if (secret.length() >= MIN_LENGTH) {
                return secret;
            }
            problem = "has fewer than " + MIN_LENGTH + " characters";
        } catch (NoSuchFileException e) {
            problem = "does not exist";
        } catch (AccessDeniedException e) {
            problem = "cannot be read by this user";
        } catch (CharacterCodingException e) {
            problem = "is not text in UTF-8";
        } catch (IOException e) {
            problem = "cannot be read: " + e.getMessage();
        }
        throw new LoginFailure("The file " + file + " with the servers' secret " + problem + ".");
    }
}
