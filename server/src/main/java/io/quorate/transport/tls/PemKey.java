package io.quorate.transport.tls;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStoreException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// A private key of a PEM file: PKCS #8, PKCS #1 (`RSA PRIVATE KEY`) or SEC1 (`EC PRIVATE KEY`), each plain or
/// encrypted. The format is detected from the content, since users edit the label.
///
/// ```
/// PKCS #8            SEQUENCE { INTEGER 0, algorithm, OCTET STRING { PKCS #1 or SEC1 } }
/// encrypted PKCS #8  SEQUENCE { SEQUENCE { cipher }, OCTET STRING }
/// public key         SEQUENCE { algorithm, BIT STRING }
/// ```
///
/// @param dekInfo the header of OpenSSL's traditional encryption, `CIPHER,IV`; null without it
record PemKey(byte[] der, @Nullable String dekInfo) {
    private static final byte SEQUENCE = 0x30;
    private static final byte OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

    /// In the first byte of a DER length: the lower bits count the bytes of the length that follow.
    private static final int LONG_FORM = 0x80;

    private static final int SALT_BYTES = 8;

    /// A key that is not encrypted ignores the password.
    PemKey decrypted(char[] password) throws GeneralSecurityException {
        if (dekInfo == null && !isEncryptedPkcs8()) {
            return this;
        }
        try {
            return new PemKey(dekInfo == null ? decryptPkcs8(password) : decryptTraditional(dekInfo, password), null);
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new KeyStoreException(
                    "its key is encrypted with a cipher that Java does not support;"
                            + " convert it with openssl pkcs8 -topk8 -v2 aes-256-cbc",
                    e);
        } catch (GeneralSecurityException e) {
            throw new KeyStoreException(
                    password.length == 0 ? "its key needs a password" : "the password of its key is wrong", e);
        }
    }

    private boolean isEncryptedPkcs8() {
        return der.length > 1 && der.length > contentAt(der, 0) && der[contentAt(der, 0)] == SEQUENCE;
    }

    private byte[] decryptPkcs8(char[] password) throws IOException, GeneralSecurityException {
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(der);
        // Some Java releases report only the scheme as the name, and the cipher in the parameters.
        String algorithm =
                info.getAlgName().equals("PBES2") ? String.valueOf(info.getAlgParameters()) : info.getAlgName();
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(
                Cipher.DECRYPT_MODE,
                SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password)),
                info.getAlgParameters());
        return info.getKeySpec(cipher).getEncoded();
    }

    /// The cipher's key is a chain of MD5 hashes of password and salt: OpenSSL's `EVP_BytesToKey`.
    private byte[] decryptTraditional(String header, char[] password) throws GeneralSecurityException {
        int comma = header.indexOf(',');
        String name = header.substring(0, Math.max(comma, 0)).toUpperCase(Locale.ROOT);
        int keyBytes = switch (name) {
            case "AES-128-CBC" -> 16;
            case "AES-192-CBC", "DES-EDE3-CBC" -> 24;
            case "AES-256-CBC" -> 32;
            default -> throw new NoSuchAlgorithmException(name);
        };
        byte[] iv = HexFormat.of().parseHex(header.substring(comma + 1).strip());
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        ByteBuffer key = ByteBuffer.allocate(2 * md5.getDigestLength());
        byte[] hash = {};
        while (key.hasRemaining()) {
            md5.update(hash);
            md5.update(new String(password).getBytes(StandardCharsets.UTF_8));
            hash = md5.digest(Arrays.copyOf(iv, SALT_BYTES));
            key.put(hash);
        }
        String algorithm = name.startsWith("AES") ? "AES" : "DESede";
        Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE, new SecretKeySpec(key.array(), 0, keyBytes, algorithm), new IvParameterSpec(iv));
        return cipher.doFinal(der);
    }

    /// Returns this decrypted key if it is the private half of `certified`, otherwise null.
    @Nullable
    PrivateKey matching(PublicKey certified) {
        for (byte[] pkcs8 : List.of(der, wrapped(certified))) {
            try {
                PrivateKey key = KeyFactory.getInstance(certified.getAlgorithm())
                        .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
                return isPair(key, certified) ? key : null;
            } catch (GeneralSecurityException | ProviderException ignored) {
                // The key has the other encoding, or belongs to another certificate.
            }
        }
        return null;
    }

    /// Wraps a PKCS #1 or SEC1 key as PKCS #8, taking the algorithm identifier from the public key.
    private byte[] wrapped(PublicKey certified) {
        byte[] info = certified.getEncoded();
        int algorithm = contentAt(info, 0);
        return element(
                SEQUENCE,
                VERSION_0,
                Arrays.copyOfRange(info, algorithm, endOf(info, algorithm)),
                element(OCTET_STRING, der));
    }

    private static boolean isPair(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        if (key instanceof RSAKey own && certified instanceof RSAKey other) {
            return own.getModulus().equals(other.getModulus());
        }
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "DSA" -> "SHA256withDSA";
                    default -> key.getAlgorithm();
                });
        byte[] message = certified.getEncoded();
        signature.initSign(key);
        signature.update(message);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update(message);
        return signature.verify(signed);
    }

    /// Where the content of the DER element at `offset` begins.
    private static int contentAt(byte[] bytes, int offset) {
        int first = Byte.toUnsignedInt(bytes[offset + 1]);
        return offset + 2 + (first < LONG_FORM ? 0 : first - LONG_FORM);
    }

    private static int endOf(byte[] bytes, int offset) {
        int content = contentAt(bytes, offset);
        int length = 0;
        for (int i = content == offset + 2 ? offset + 1 : offset + 2; i < content; i++) {
            length = length << Byte.SIZE | Byte.toUnsignedInt(bytes[i]);
        }
        return content + length;
    }

    private static byte[] element(byte tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        int lengthBytes = length < LONG_FORM ? 0 : Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
        ByteBuffer out = ByteBuffer.allocate(2 + lengthBytes + length);
        out.put(tag).put((byte) (lengthBytes == 0 ? length : LONG_FORM | lengthBytes));
        for (int i = lengthBytes - 1; i >= 0; i--) {
            out.put((byte) (length >> (i * Byte.SIZE)));
        }
        for (byte[] part : parts) {
            out.put(part);
        }
        return out.array();
    }
}
