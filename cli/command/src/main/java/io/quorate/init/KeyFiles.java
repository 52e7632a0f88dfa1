package io.quorate.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.command.CommandException;
import io.quorate.init.Authorities.Holder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.Map;

/// The key stores and trust stores in one directory: all that a renewal replaces there.
record KeyFiles(Kind kind, Holder holder, Path directory) {
    /// The password of an application's PKCS12 store.
    static final String PASSWORD = "client.p12.password";

    /// Whose files they are.
    enum Kind {
        SERVER,
        OPERATOR,
        APPLICATION
    }

    static KeyFiles ofServer(Host host, Path directory) {
        return new KeyFiles(Kind.SERVER, Holder.server(host), directory);
    }

    static KeyFiles ofOperator(Path directory) {
        return new KeyFiles(Kind.OPERATOR, Holder.OPERATOR, directory);
    }

    static KeyFiles ofApplication(String name, Path directory) {
        return new KeyFiles(Kind.APPLICATION, Holder.application(name), directory);
    }

    /// Writes the files, with a new key.
    void create(Authorities authorities, Keytool keytool, int days)
            throws IOException, GeneralSecurityException, InterruptedException {
        Credential own = keytool.create(holder.subject(), holder.extensions(), days, authorities.signerFor(holder));
        for (Map.Entry<Path, byte[]> file : contents(own, authorities).entrySet()) {
            PrivateFiles.write(file.getKey(), file.getValue());
        }
    }

    /// Returns the content of each file with a new certificate, and writes nothing.
    Map<Path, byte[]> renewed(Authorities authorities, Keytool keytool, int days)
            throws IOException, GeneralSecurityException, InterruptedException {
        Credential old = Credential.read(keyStore());
        Credential signer = authorities.signerFor(holder);
        if (!old.certificate()
                .getIssuerX500Principal()
                .equals(signer.certificate().getSubjectX500Principal())) {
            throw new CommandException("The certificate in " + keyStore() + " is from another authority. Move "
                    + directory + " elsewhere, or restore the file from a copy.");
        }
        return contents(keytool.renew(old, holder.extensions(), days, signer), authorities);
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
