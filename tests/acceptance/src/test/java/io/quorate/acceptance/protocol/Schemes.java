package io.quorate.acceptance.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.acceptance.load.Parallel;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarFile;
import org.apache.zookeeper.server.auth.AuthenticationProvider;

/// Tries each of ZooKeeper's authentication schemes in an ACL and in an auth packet.
final class Schemes {
    private static final String PACKAGE = "org/apache/zookeeper/server/auth/";

    /// A valid ACL id and valid credentials of a scheme.
    private record Sample(String id, String credentials) {}

    private static final Map<String, Sample> WORDS = Map.of(
            "world", new Sample("anyone", ""),
            "auth", new Sample("", ""),
            "super", new Sample("", ""),
            "ip", new Sample("127.0.0.0/8", ""),
            "digest", new Sample("user:hash", "user:password"),
            "ensemble", new Sample("blue", "blue"),
            "sasl", new Sample("user", "user"),
            "x509", new Sample("CN=user", "CN=user"),
            "key", new Sample("1", "1"));

    private Schemes() {}

    static List<Row> inAcls(ServerPair pair) throws Exception {
        return Parallel.map(names(), scheme -> {
            Acl entry = new Acl(Acl.ALL, new Identity(scheme, words(scheme).id()));
            // The scheme `auth` needs an authenticated session.
            Request proof = new Request.Auth(0, "digest", "user:password".getBytes(UTF_8));
            Request create = new Request.Create(OpCode.CREATE, "/scheme-" + scheme, new byte[0], List.of(entry), 0, 0);
            return pair.row(scheme, "", ServerPair.asking(proof, create));
        });
    }

    static List<Row> inPackets(ServerPair pair) throws Exception {
        return Parallel.map(names(), scheme -> {
            byte[] credentials = words(scheme).credentials().getBytes(UTF_8);
            return pair.row(scheme, "", ServerPair.asking(new Request.Auth(0, scheme, credentials)));
        });
    }

    private static Sample words(String scheme) {
        return Objects.requireNonNull(WORDS.get(scheme), "no sample for ZooKeeper's scheme " + scheme);
    }

    private static Set<String> names() throws Exception {
        Set<String> names = new TreeSet<>(List.of("world", "auth", "super"));
        names.addAll(providers().keySet());
        return names;
    }

    /// The class names of ZooKeeper's providers, by scheme.
    static Map<String, String> providers() throws Exception {
        Map<String, String> providers = new TreeMap<>();
        String jar = AuthenticationProvider.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        try (JarFile file = new JarFile(jar)) {
            for (String name : file.stream().map(Object::toString).sorted().toList()) {
                if (!name.startsWith(PACKAGE) || !name.endsWith("AuthenticationProvider.class") || name.contains("$")) {
                    continue;
                }
                Class<?> type = Class.forName(name.replace('/', '.').substring(0, name.length() - ".class".length()));
                if (isInstantiable(type)) {
                    var made = (AuthenticationProvider) type.getConstructor().newInstance();
                    providers.put(made.getScheme(), type.getName());
                }
            }
        }
        return providers;
    }

    private static boolean isInstantiable(Class<?> type) {
        return AuthenticationProvider.class.isAssignableFrom(type)
                && !Modifier.isAbstract(type.getModifiers())
                && List.of(type.getConstructors()).stream().anyMatch(made -> made.getParameterCount() == 0);
    }
}
