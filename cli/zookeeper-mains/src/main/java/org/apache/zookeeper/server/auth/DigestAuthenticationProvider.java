package org.apache.zookeeper.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/// Prints the digest of a user and password, for ACLs and `superDigest`: `user:password->user:hash`.
public final class DigestAuthenticationProvider {
    private DigestAuthenticationProvider() {}

    public static void main(String[] arguments) throws NoSuchAlgorithmException {
        for (String argument : arguments) {
            System.out.println(argument + "->" + generateDigest(argument));
        }
    }

    /// Public as in ZooKeeper, because plug-ins call it.
    public static String generateDigest(String idPassword) throws NoSuchAlgorithmException {
        String algorithm = System.getProperty("zookeeper.DigestAuthenticationProvider.digestAlg", "SHA1");
        byte[] digest = MessageDigest.getInstance(algorithm).digest(idPassword.getBytes(UTF_8));
        return idPassword.split(":", 2)[0] + ":" + Base64.getEncoder().encodeToString(digest);
    }
}
