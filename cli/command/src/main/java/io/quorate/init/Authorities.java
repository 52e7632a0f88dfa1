package io.quorate.init;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The two certificate authorities of an ensemble. With only one, any application could connect as a server, and read
/// and change everything.
///
/// @param servers signs for servers, and for the operator, whose backups connect as a server does
/// @param clients signs for applications
record Authorities(Credential servers, Credential clients) {
    static final String SERVERS_FILE = "servers.pem";
    static final String CLIENTS_FILE = "clients.pem";

    /// The longest life of a certificate. An authority lives twice as long, and is renewed when less than this is left.
    static final int MAX_DAYS = 3650;

    private static final List<String> AUTHORITY = List.of("bc:c=ca:true,pathlen:0", "ku:c=keyCertSign,cRLSign");

    private static final int NAME_SUFFIX_LENGTH = 8;

    static Authorities create(Keytool keytool) throws IOException, GeneralSecurityException, InterruptedException {
        // A client of several ensembles tells their authorities apart by name.
        String suffix = PrivateFiles.newSecret().substring(0, NAME_SUFFIX_LENGTH);
        return new Authorities(
                keytool.create("CN=Quorate servers " + suffix, AUTHORITY, 2 * MAX_DAYS, null),
                keytool.create("CN=Quorate clients " + suffix, AUTHORITY, 2 * MAX_DAYS, null));
    }

    static Authorities read(Path directory) {
        return new Authorities(
                Credential.read(directory.resolve(SERVERS_FILE)), Credential.read(directory.resolve(CLIENTS_FILE)));
    }

    Instant end() {
        return servers.end().isBefore(clients.end()) ? servers.end() : clients.end();
    }

    boolean lastFor(int days, Instant now) {
        return end().isAfter(now.plus(Duration.ofDays(days)));
    }

    /// Keys and names stay, so the old and the new certificate of an authority verify the same signatures, and
    /// machines can get the new one in any order.
    Authorities renewed(Keytool keytool) throws IOException, GeneralSecurityException, InterruptedException {
        return new Authorities(
                keytool.renew(servers, AUTHORITY, 2 * MAX_DAYS, servers),
                keytool.renew(clients, AUTHORITY, 2 * MAX_DAYS, clients));
    }
}
