package io.quorate.acceptance.secure;

import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/// An MIT Kerberos KDC from Debian's packages, with its own realm.
public record Kdc(Path directory, Process process) implements AutoCloseable {
    static final String REALM = "QUORATE.TEST";

    private static final String PACKAGES = "krb5-kdc and krb5-admin-server";

    static Kdc start(Path directory) throws IOException {
        return start(directory, "127.0.0.1");
    }

    /// @param address the local IPv4 address on which the KDC listens
    public static Kdc start(Path directory, String address) throws IOException {
        Files.createDirectories(directory);
        int port = Ports.reserve();
        Path _ = Files.writeString(directory.resolve("krb5.conf"), """
                [libdefaults]
                  default_realm = %1$s
                  dns_lookup_kdc = false
                  dns_lookup_realm = false
                  rdns = false
                  udp_preference_limit = 1
                [realms]
                  %1$s = {
                    kdc = %3$s:%2$d
                  }
                """.formatted(REALM, port, address));
        Path _ = Files.writeString(directory.resolve("kdc.conf"), """
                [kdcdefaults]
                  kdc_listen = %4$s:%2$d
                  kdc_tcp_listen = %4$s:%2$d
                [realms]
                  %1$s = {
                    database_name = %3$s/principals
                    key_stash_file = %3$s/stash
                    acl_file = %3$s/acl
                    supported_enctypes = aes256-cts:normal
                    max_life = 1h
                  }
                """.formatted(REALM, port, directory, address));
        run(directory, "/usr/sbin/kdb5_util", "create", "-s", "-P", "master");
        Process process = tool(directory, "/usr/sbin/krb5kdc", "-n").startWithLog(directory.resolve("kdc.log"));
        Eventually.holds("the KDC listens", () -> {
            try (Socket _ = new Socket(InetAddress.ofLiteral(address), port)) {
                return true;
            }
        });
        return new Kdc(directory, process);
    }

    private static void run(Path directory, String... words) {
        tool(directory, words).run().succeeded();
    }

    private static Command tool(Path directory, String... words) {
        if (!Files.exists(Path.of(words[0]))) {
            throw new AssertionError(words[0] + " is not there; Debian's packages for that: " + PACKAGES);
        }
        return Command.of(words)
                .in(directory)
                .with("KRB5_CONFIG", directory.resolve("krb5.conf").toString())
                .with("KRB5_KDC_PROFILE", directory.resolve("kdc.conf").toString());
    }

    /// The JVM option that selects this KDC.
    String option() {
        return "-Djava.security.krb5.conf=" + directory.resolve("krb5.conf");
    }

    /// A file with the key of a new principal.
    ///
    /// @param name without the realm
    Path keyOf(String name) {
        Path keys = keytabOf(name);
        run(directory, "/usr/sbin/kadmin.local", "addprinc", "-randkey", name);
        run(directory, "/usr/sbin/kadmin.local", "ktadd", "-k", keys.toString(), name);
        return keys;
    }

    /// Gives a principal a new key, and replaces its file by one without the old key.
    void rotateKeyOf(String name) throws IOException {
        Path keys = directory.resolve("rotated.keytab");
        run(directory, "/usr/sbin/kadmin.local", "ktadd", "-k", keys.toString(), name);
        Files.move(keys, keytabOf(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /// @param options of kadmin's `modprinc`
    void modify(String name, String... options) {
        run(
                directory,
                Stream.of(List.of("/usr/sbin/kadmin.local", "modprinc"), List.of(options), List.of(name))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    Path keytabOf(String name) {
        return directory.resolve(name.replace('/', '-') + ".keytab");
    }

    /// Creates a principal, and returns a JAAS section for it.
    String section(String title, String name) {
        return """
                %s {
                  com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true
                  keyTab="%s" principal="%s@%s";
                };
                """.formatted(title, keyOf(name), name, REALM);
    }

    @Override
    public void close() {
        Process _ = process.destroyForcibly().onExit().join();
    }
}
