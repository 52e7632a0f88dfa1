package io.quorate.init;

import io.quorate.command.CommandException;
import io.quorate.command.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A server and its host. Names are not looked up: the host may not exist yet, or be known in another network only.
///
/// @param name a host name in lower case, or an IPv4 address
record Host(long id, String name) {
    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final String ADDRESS = OCTET + "(\\." + OCTET + "){3}";
    private static final int MAX_NAME_LENGTH = 253;

    /// The servers of a new ensemble, with ids from 1.
    static List<Host> numbered(List<String> names) {
        List<Host> hosts = new ArrayList<>();
        for (String name : names) {
            hosts.add(after(hosts, name));
        }
        if (hosts.size() % 2 == 0) {
            throw new CommandException(hosts.size() + " servers survive no more failures than " + (hosts.size() - 1)
                    + ". Name an odd number of hosts, usually three or five.");
        }
        return List.copyOf(hosts);
    }

    /// One more server, with the next id.
    static Host after(List<Host> others, String typed) {
        Host host = new Host(others.stream().mapToLong(Host::id).max().orElse(0) + 1, checked(typed));
        for (Host other : others) {
            if (other.name.equals(host.name)) {
                throw new CommandException(host.name + " is server " + other.id
                        + " already. Each server needs its own host; on one machine, use 127.0.0.1, 127.0.0.2 and"
                        + " so on.");
            }
            if (other.isLoopback() != host.isLoopback()) {
                throw new CommandException("Other machines cannot reach " + (host.isLoopback() ? host : other).name
                        + ". Use loopback addresses for all servers, or for none.");
            }
        }
        return host;
    }

    /// Returns the name in lower case.
    static String checked(String typed) {
        String name = typed.toLowerCase(Locale.ROOT);
        String problem = problem(name);
        if (!problem.isEmpty()) {
            throw new CommandException("'" + PrintableText.of(typed) + "' " + problem);
        }
        return name;
    }

    private static String problem(String name) {
        if (name.matches("(?s).*[,\\s].*")) {
            return "is not one host. Give each host as an argument of its own: quorate init zk1 zk2 zk3";
        }
        if (name.matches("\\[.*|[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*(%.*)?") && !name.matches("[^:]+:\\d+:\\d+")) {
            return "is an IPv6 address. Give a host name that resolves to it.";
        }
        if (name.matches("[^:]+(:\\d+)+(;.*)?")) {
            return "has a port. Give the host alone; --port-offset changes the ports.";
        }
        if (name.contains("*") || name.equals("0.0.0.0")) {
            return "is a wildcard. Give the name or address by which the other servers and the clients reach the host.";
        }
        if (name.equals("localhost")) {
            return "means another machine on each host. To try an ensemble on one machine, use 127.0.0.1, 127.0.0.2"
                    + " and 127.0.0.3.";
        }
        if (name.matches("(.*\\.)?\\d+")) {
            return name.matches(ADDRESS) ? "" : "is not an IPv4 address. Expected four numbers from 0 to 255.";
        }
        return name.length() <= MAX_NAME_LENGTH && name.matches(LABEL + "(\\." + LABEL + ")*")
                ? ""
                : "is not a host name. Expected letters a to z, digits and hyphens, with dots between parts of up to 63"
                        + " characters.";
    }

    boolean isAddress() {
        return name.matches(ADDRESS);
    }

    boolean isLoopback() {
        return isAddress() && name.startsWith("127.");
    }
}
