package io.quorate.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.naming.CompositeName;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/// A DNS name whose SRV records name the servers of an ensemble. Their priorities and weights are ignored, as by
/// ZooKeeper's client.
///
/// The JVM's DNS servers are asked, or those in its property `java.naming.provider.url` (`dns://host:port`).
record ServiceName(String name) {
    static final String PREFIX = "dns-srv://";

    private static final Pattern DNS_NAME = Pattern.compile("[\\w-]+(\\.[\\w-]+)*\\.?");
    private static final String DNS = "dns:";

    /// A client waits for the answer before it reconnects. Doubled for the second attempt, which is the last.
    private static final int FIRST_TIMEOUT_MILLIS = 1000;

    private static final int PORT_FIELD = 2;
    private static final int TARGET_FIELD = 3;

    ServiceName {
        if (!DNS_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("connect string " + PREFIX + name
                    + " has no valid DNS name; expected one with SRV records, such as " + PREFIX
                    + "_zookeeper._tcp.example.com");
        }
    }

    /// @throws IllegalArgumentException if there are none, or DNS does not reply
    List<ServerAddress> servers() {
        try {
            List<ServerAddress> found = lookUp();
            if (!found.isEmpty()) {
                return found;
            }
        } catch (NamingException e) {
            throw new IllegalArgumentException("DNS names no servers for " + PREFIX + name + ": " + e.getMessage(), e);
        }
        throw new IllegalArgumentException("DNS names no servers for " + PREFIX + name + ": there are no SRV records");
    }

    private List<ServerAddress> lookUp() throws NamingException {
        DirContext dns = new InitialDirContext(environment());
        try {
            return lookUp(dns, name);
        } catch (NameNotFoundException e) {
            for (String domain : name.endsWith(".") ? List.<String>of() : searchDomains()) {
                try {
                    return lookUp(dns, name + "." + domain);
                } catch (NameNotFoundException ignored) {
                    // Try the next search domain.
                }
            }
            throw e;
        } finally {
            dns.close();
        }
    }

    @SuppressWarnings("JdkObsolete") // JNDI wants a Hashtable
    private static Hashtable<String, String> environment() {
        String provider = System.getProperty(Context.PROVIDER_URL, "");
        Hashtable<String, String> environment = new Hashtable<>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        environment.put(Context.PROVIDER_URL, provider.startsWith(DNS) ? provider : DNS);
        environment.put("com.sun.jndi.dns.timeout.initial", Integer.toString(FIRST_TIMEOUT_MILLIS));
        environment.put("com.sun.jndi.dns.timeout.retries", "2");
        return environment;
    }

    @SuppressWarnings("BanJNDI") // of a DNS server only texts are read
    private static List<ServerAddress> lookUp(DirContext dns, String fullName) throws NamingException {
        Name key = new CompositeName().add(fullName);
        Attribute records = dns.getAttributes(key, new String[] {"SRV"}).get("SRV");
        List<ServerAddress> servers = new ArrayList<>();
        for (Object found : records == null ? List.of() : Collections.list(records.getAll())) {
            // Priority, weight, port, target.
            String[] fields = found.toString().split(" ", -1);
            String host = fields[TARGET_FIELD].replaceAll("\\.$", "");
            int port = Integer.parseInt(fields[PORT_FIELD]);
            // A target of "." means that the service is not available.
            if (!host.isEmpty() && port > 0) {
                servers.add(new ServerAddress(host, port));
            }
        }
        return servers;
    }

    /// Returns the system's DNS search domains. The JVM's DNS provider does not apply them to short names.
    private static List<String> searchDomains() {
        try {
            return Files.readAllLines(Path.of("/etc/resolv.conf")).stream()
                    .map(line -> line.strip().split("\\s+"))
                    .filter(words -> words[0].equals("search") || words[0].equals("domain"))
                    .flatMap(words -> List.of(words).stream().skip(1))
                    .filter(domain -> DNS_NAME.matcher(domain).matches())
                    .collect(Collectors.toUnmodifiableList());
        } catch (IOException ignored) {
            // Not every system has the file.
            return List.of();
        }
    }
}
