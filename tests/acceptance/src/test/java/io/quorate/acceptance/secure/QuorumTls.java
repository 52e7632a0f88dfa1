package io.quorate.acceptance.secure;

import io.netty.pkitesting.CertificateBuilder;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Keys and certificates for TLS between servers.
public final class QuorumTls {
    /// ZooKeeper detects the type of a store by its extension.
    private static final List<String> TYPES = List.of("pem", "jks", "p12");

    private QuorumTls() {}

    /// Writes them for servers that have not started yet. The first three servers read files of different types.
    public static Ensemble configure(Ensemble ensemble) throws Exception {
        return configure(ensemble, (_, certificate) -> certificate);
    }

    /// Each certificate also has the host name and the address of its server. ZooKeeper needs both.
    public static Ensemble configureWithHosts(Ensemble ensemble, Function<Member, String> address) throws Exception {
        return configure(
                ensemble,
                (member, certificate) ->
                        certificate.addSanDnsName(member.host()).addSanIpAddress(address.apply(member)));
    }

    private static Ensemble configure(
            Ensemble ensemble, BiFunction<Member, CertificateBuilder, CertificateBuilder> customizer) throws Exception {
        Authority authority = new Authority("authority");
        for (Member member : ensemble.members()) {
            String type = TYPES.get((member.id() - 1) % TYPES.size());
            Path keys = Authority.write(
                    authority.issue("CN=server", certificate -> customizer.apply(member, certificate)),
                    member.directory().resolve("server." + type));
            Path trusted = authority.publish(member.directory().resolve("trusted." + type));
            for (Map.Entry<String, Path> store :
                    Map.of("keyStore", keys, "trustStore", trusted).entrySet()) {
                String key = "ssl.quorum." + store.getKey();
                member.configure(key + ".location=" + store.getValue());
                if (!type.equals("pem")) {
                    member.configure(key + ".password=" + Authority.PASSWORD);
                }
            }
        }
        return ensemble;
    }
}
