package io.quorate.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The key stores and trust stores in one directory: all that a renewal replaces there.
///
/// @param subject of the certificate. Its unit keeps applications from posing as a server or the operator
record KeyFiles(Kind kind, String subject, List<String> extensions, Path directory) {
    private static final List<String> CLIENT = List.of("bc:c=ca:false", "ku:c=digitalSignature", "eku=clientAuth");

    /// The password of an application's PKCS12 store.
    static final String PASSWORD = "client.p12.password";

    /// Whose files they are.
    enum Kind {
        SERVER,
        OPERATOR,
        APPLICATION
    }

    static KeyFiles ofServer(Host host, Path directory) {
        // Commands on the host connect to localhost.
        String names = "san=" + (host.isAddress() ? "ip:" : "dns:") + host.name() + ",dns:localhost";
        var extensions = List.of("bc:c=ca:false", "ku:c=digitalSignature", "eku=serverAuth,clientAuth", names);
        return new KeyFiles(Kind.SERVER, "CN=server-" + host.id() + ",OU=ensemble", extensions, directory);
    }

    static KeyFiles ofOperator(Path directory) {
        return new KeyFiles(Kind.OPERATOR, "CN=operator,OU=ensemble", CLIENT, directory);
    }

    static KeyFiles ofApplication(String name, Path directory) {
        return new KeyFiles(Kind.APPLICATION, "CN=" + name, CLIENT, directory);
    }

    /// Writes the files, with a new key.
    void create(Authorities authorities, Keytool keytool, int days)
            throws IOException, GeneralSecurityException, InterruptedException {
        Credential own = keytool.create(subject, extensions, days, signer(authorities));
        for (Map.Entry<Path, byte[]> file : contents(own, authorities).entrySet()) {
            PrivateFiles.write(file.getKey(), file.getValue());
        }
    }

    /// Returns the content of each file with a new certificate, and writes nothing.
    Map<Path, byte[]> renewed(Authorities authorities, Keytool keytool, int days)
            throws IOException, GeneralSecurityException, InterruptedException {
        Credential old = Credential.read(keyStore());
        Credential signer = signer(authorities);
        if (!old.certificate()
                .getIssuerX500Principal()
                .equals(signer.certificate().getSubjectX500Principal())) {
            throw new CommandException("The certificate in " + keyStore() + " is from another authority. Move "
                    + directory + " elsewhere, or restore the file from a copy.");
        }
        return contents(keytool.renew(old, extensions, days, signer), authorities);
    }

    private Credential signer(Authorities authorities) {
        return kind == Kind.APPLICATION ? authorities.clients() : authorities.servers();
    }

    private Path keyStore() {
        return directory.resolve(kind == Kind.SERVER ? ConfigTexts.SERVER_KEYS : ConfigTexts.CLIENT_KEYS);
    }

    private Map<Path, byte[]> contents(Credential own, Authorities authorities)
            throws IOException, GeneralSecurityException {
        String trusted = authorities.servers().certificatePem();
        Map<Path, byte[]> files = new LinkedHashMap<>();
        files.put(keyStore(), own.pem().getBytes(UTF_8));
        files.put(directory.resolve(ConfigTexts.AUTHORITY), trusted.getBytes(UTF_8));
        if (kind == Kind.SERVER) {
            files.put(
                    directory.resolve(ConfigTexts.CLIENT_AUTHORITIES),
                    (trusted + authorities.clients().certificatePem()).getBytes(UTF_8));
        } else if (kind == Kind.APPLICATION) {
            String password = Files.readString(directory.resolve(PASSWORD)).strip();
            files.put(
                    directory.resolve("client.p12"),
                    own.pkcs12(authorities.servers().certificate(), password));
        }
        return files;
    }
}
