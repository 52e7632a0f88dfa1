package io.quorate.zab.quorum;

import io.quorate.model.HostPort;
import io.quorate.model.ServerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses `server.<id>=<address>[|<address>...][;[<client>][;<secureClient>]]`. An address is
/// `<host>:<quorumPort>:<electionPort>[:<role>]`, and a client address is `[<host>:]<port>`. IPv6 addresses are
/// written in brackets.
public final class ServerLine {
    private static final String FORM =
            "host:port:port or host:port:port:type, optionally followed by ;clientPort or ;clientPort;secureClientPort";
    private static final int MAX_PARTS = 4;
    private static final int MAX_SECTIONS = 3;

    /// Configuration templates often leave trailing separators. They are ignored, as in ZooKeeper.
    private static final Pattern TRAILING_SEPARATORS = Pattern.compile("[;|\\s]+$");

    private final String key;
    private final String value;

    private ServerLine(String key, String value) {
        this.key = key;
        this.value = value;
    }

    public static Member parse(String key, String value) throws MalformedConfigException {
        return new ServerLine(key, value).member();
    }

    private Member member() throws MalformedConfigException {
        ServerId id = id();
        String[] sections = TRAILING_SEPARATORS.matcher(value).replaceAll("").split(";", -1);
        if (sections.length > MAX_SECTIONS) {
            throw badForm();
        }
        List<PeerAddress> addresses = new ArrayList<>();
        Member.@Nullable Role role = null;
        for (String text :
                TRAILING_SEPARATORS.matcher(sections[0]).replaceAll("").split("\\|", -1)) {
            List<String> parts = split(text.trim());
            if (parts.size() == MAX_PARTS && parts.getLast().isEmpty()) {
                parts.removeLast();
            }
            addresses.add(address(id, parts));
            if (parts.size() == MAX_PARTS) {
                Member.Role declared = role(parts.get(MAX_PARTS - 1));
                if (role != null && role != declared) {
                    throw new MalformedConfigException(
                            "Multiple addresses of server " + id + " name different roles: " + key + "=" + value);
                }
                role = declared;
            }
        }
        return new Member(
                id,
                addresses,
                role == null ? Member.Role.PARTICIPANT : role,
                sections.length > 1 ? clientAddress(sections[1].trim()) : null,
                sections.length > 2 ? clientAddress(sections[2].trim()) : null);
    }

    private PeerAddress address(ServerId id, List<String> parts) throws MalformedConfigException {
        if (parts.size() != MAX_PARTS && parts.size() != MAX_PARTS - 1) {
            throw badForm();
        }
        int quorumPort = port(parts.get(1));
        if (parts.get(2).isBlank()) {
            throw new MalformedConfigException("Missing election port for server: " + id);
        }
        int electionPort = port(parts.get(2));
        if (quorumPort == electionPort) {
            throw new MalformedConfigException("Client and election port must be different! " + key + "=" + value
                    + " uses " + quorumPort + " for both");
        }
        return new PeerAddress(parts.get(0), quorumPort, electionPort);
    }

    private ServerId id() throws MalformedConfigException {
        String text = key.substring(key.indexOf('.') + 1);
        String problem = key + " does not name a server: expected server.<id> with the number in the"
                + " server's myid file, 1 to 255";
        return new ServerId(ConfigLines.nonNegative(text, problem));
    }

    public static Member.Role role(String text) throws MalformedConfigException {
        return switch (text.trim().toLowerCase(Locale.ROOT)) {
            case "participant" -> Member.Role.PARTICIPANT;
            case "observer" -> Member.Role.OBSERVER;
            default -> throw new MalformedConfigException("Unrecognised peertype: " + text);
        };
    }

    private @Nullable String clientAddress(String text) throws MalformedConfigException {
        if (text.isEmpty()) {
            return null;
        }
        List<String> parts = split(text);
        return switch (parts.size()) {
            case 1 -> "0.0.0.0:" + clientPort(parts.getFirst());
            case 2 -> new HostPort(parts.get(0), clientPort(parts.get(1))).toString();
            default -> throw badForm();
        };
    }

    /// Port 0 selects any free port, as in `clientPort`.
    private int clientPort(String text) throws MalformedConfigException {
        return text.trim().equals("0") ? 0 : port(text);
    }

    private int port(String text) throws MalformedConfigException {
        int port = HostPort.parsePort(text.trim());
        if (port > 0) {
            return port;
        }
        throw new MalformedConfigException(
                key + "=" + value + " is not valid: expected a port from 1 to 65535 instead of '" + text + "'");
    }

    /// Splits the text at colons. A part in brackets may contain colons; the brackets are removed.
    private List<String> split(String text) throws MalformedConfigException {
        List<String> parts = new ArrayList<>();
        int from = 0;
        while (true) {
            int end;
            if (text.startsWith("[", from)) {
                int bracket = text.indexOf(']', from);
                if (bracket < 0 || (bracket + 1 < text.length() && text.charAt(bracket + 1) != ':')) {
                    throw badForm();
                }
                parts.add(text.substring(from + 1, bracket));
                end = bracket + 1;
            } else {
                int colon = text.indexOf(':', from);
                end = colon < 0 ? text.length() : colon;
                parts.add(text.substring(from, end).trim());
            }
            if (end == text.length()) {
                return parts;
            }
            from = end + 1;
        }
    }

    private MalformedConfigException badForm() {
        return new MalformedConfigException(key + "=" + value + " does not have the form " + FORM);
    }
}
