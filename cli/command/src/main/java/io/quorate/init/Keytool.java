package io.quorate.init;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Makes certificates with the `keytool` of this Java, which has no API for that. Keys pass through a temporary key
/// store, whose random password is in the environment of the process.
final class Keytool {
    /// Certificates begin in the past, for machines whose clocks are late.
    private static final int BACKDATED_DAYS = 1;

    private static final DateTimeFormatter START =
            DateTimeFormatter.ofPattern("yyyy/MM/dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// For a short run, and for dates that do not depend on the machine's calendar and time zone.
    private static final List<String> JVM_OPTIONS = List.of(
            "-J-XX:TieredStopAtLevel=1",
            "-J-XX:-UsePerfData",
            "-J-Duser.timezone=UTC",
            "-J-Duser.language=en",
            "-J-Duser.country=US");

    /// PKCS12 would compute thousands of hashes for a password that cannot be guessed anyway.
    private static final String STORE_TYPE = "JKS";

    private static final String PASSWORD_VARIABLE = "QUORATE_STORE_PASSWORD";
    private static final String STORE = "store";
    private static final String SUBJECT = "subject";
    private static final String SIGNER = "signer";

    private final Path program = Path.of(System.getProperty("java.home"), "bin", "keytool");
    private final String password = PrivateFiles.newSecret();
    private final Path directory;
    private final Instant now;

    /// @param directory for temporary files; only this user may read it
    Keytool(Path directory, Instant now) {
        this.directory = directory;
        this.now = now;
    }

    /// A new key on P-256, with a certificate.
    ///
    /// @param extensions as `keytool -ext` takes them
    /// @param signer null for a self-signed certificate
    Credential create(String subject, List<String> extensions, int days, @Nullable Credential signer)
            throws IOException, GeneralSecurityException, InterruptedException {
        writeStore(signer == null ? Map.of() : Map.of(SIGNER, signer));
        List<String> arguments = new ArrayList<>(List.of(
                "-genkeypair", "-alias", SUBJECT, "-keyalg", "EC", "-groupname", "secp256r1", "-dname", subject));
        if (signer != null) {
            arguments.addAll(List.of("-signer", SIGNER));
        }
        sign(arguments, extensions, days);
        KeyStore store = KeyStore.getInstance(STORE_TYPE);
        try (InputStream in = Files.newInputStream(directory.resolve(STORE))) {
            store.load(in, password.toCharArray());
        }
        return new Credential((PrivateKey) store.getKey(SUBJECT, password.toCharArray()), (X509Certificate)
                store.getCertificate(SUBJECT));
    }

    /// A new certificate for the same key and subject.
    Credential renew(Credential old, List<String> extensions, int days, Credential signer)
            throws IOException, GeneralSecurityException, InterruptedException {
        writeStore(Map.of(SUBJECT, old, SIGNER, signer));
        run(List.of("-certreq", "-alias", SUBJECT, "-file", "request"));
        sign(List.of("-gencert", "-alias", SIGNER, "-infile", "request", "-outfile", "reply"), extensions, days);
        try (InputStream in = Files.newInputStream(directory.resolve("reply"))) {
            return new Credential(old.key(), (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
    }

    /// Runs a command that makes a certificate.
    private void sign(List<String> command, List<String> extensions, int days)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(List.of("-sigalg", "SHA256withECDSA"));
        arguments.addAll(List.of("-startdate", START.format(now.minus(Duration.ofDays(BACKDATED_DAYS)))));
        arguments.addAll(List.of("-validity", Integer.toString(BACKDATED_DAYS + days)));
        extensions.forEach(extension -> arguments.addAll(List.of("-ext", extension)));
        run(arguments);
    }

    private void writeStore(Map<String, Credential> entries) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(STORE_TYPE);
        store.load(null, null);
        for (Map.Entry<String, Credential> entry : entries.entrySet()) {
            entry.getValue().addTo(store, entry.getKey(), password);
        }
        Files.deleteIfExists(directory.resolve(STORE));
        PrivateFiles.write(directory.resolve(STORE), Credential.bytes(store, password));
    }

    private void run(List<String> arguments) throws IOException, InterruptedException {
        if (!Files.isExecutable(program)) {
            throw new CommandException(
                    "Certificates need " + program + ", which is missing. Name a complete Java in JAVA_HOME.");
        }
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(JVM_OPTIONS);
        command.addAll(arguments);
        command.addAll(List.of("-keystore", STORE, "-storetype", STORE_TYPE));
        command.addAll(List.of("-storepass:env", PASSWORD_VARIABLE, "-keypass:env", PASSWORD_VARIABLE));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put(PASSWORD_VARIABLE, password);
        Process process = builder.start();
        // A question of keytool must fail, and not wait for an answer.
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new CommandException(program + " " + arguments.getFirst() + " has failed: " + output.strip());
        }
    }
}
