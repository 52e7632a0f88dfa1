package io.quorate.acceptance.secure;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

/// A certificate authority for tests.
public final class Authority {
    static final String PASSWORD = "sesame";

    static {
        // The usual 10,000 rounds for each use of a PKCS12 password would take most of a test's CPU time.
        for (String use : List.of("keyPbe", "certPbe", "mac")) {
            System.setProperty("keystore.pkcs12." + use + "IterationCount", "1");
        }
    }

    private final X509Bundle root;

    public Authority(String name) throws Exception {
        root = new CertificateBuilder()
                .subject("CN=" + name)
                .setIsCertificateAuthority(true)
                .ecp256()
                .buildSelfSigned();
    }

    X509Bundle root() {
        return root;
    }

    /// A certificate for this machine.
    public X509Bundle issue(String subject) throws Exception {
        return issue(subject, builder -> builder);
    }

    /// A certificate that expired yesterday.
    public X509Bundle issueExpired(String subject) throws Exception {
        return issue(
                subject,
                builder -> builder.notBefore(Instant.now().minus(Duration.ofDays(9)))
                        .notAfter(Instant.now().minus(Duration.ofDays(1))));
    }

    X509Bundle issue(String subject, UnaryOperator<CertificateBuilder> customizer) throws Exception {
        CertificateBuilder usual = new CertificateBuilder()
                .subject(subject)
                .ecp256()
                .addSanIpAddress("127.0.0.1")
                .addSanDnsName("localhost");
        return customizer.apply(usual).buildIssuedBy(root);
    }

    /// Writes a trust store with this authority's certificate. The extension selects PEM, JKS or PKCS12.
    public Path publish(Path file) throws Exception {
        if (file.toString().endsWith(".pem")) {
            return Files.writeString(file, root.getCertificatePEM());
        }
        return Files.write(file, Stores.binary(type(file), PASSWORD, this));
    }

    private static String type(Path file) {
        return file.toString().endsWith(".jks") ? "JKS" : "PKCS12";
    }

    /// Writes or atomically replaces a key store. The extension selects the type.
    public static Path write(X509Bundle owner, Path file) throws Exception {
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        if (file.toString().endsWith(".pem")) {
            Files.writeString(draft, owner.getPrivateKeyPEM() + "\n" + owner.getCertificatePathPEM());
        } else {
            Files.write(draft, Stores.bytes(owner.toKeyStore(type(file), PASSWORD.toCharArray()), PASSWORD));
        }
        return Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }
}
