package io.quorate.harness;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// The listening TCP addresses of this machine, from Linux's `/proc`. Probing with connections would disturb servers.
record ListeningPorts(Set<String> addresses) {
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final Pattern BLANKS = Pattern.compile(" +");
    private static final String LISTEN = "0A";
    private static final int ADDRESS = 1;
    private static final int STATE = 3;

    /// The length of `IPv4:PORT` in hexadecimal. An IPv4-mapped IPv6 address ends with the same digits.
    private static final int ADDRESS_DIGITS = 13;

    static ListeningPorts now() throws IOException {
        var found = new HashSet<String>();
        for (Path table : TABLES) {
            if (Files.exists(table)) {
                try (BufferedReader lines = Files.newBufferedReader(table, StandardCharsets.US_ASCII)) {
                    read(lines, found);
                }
            }
        }
        return new ListeningPorts(found);
    }

    /// Listening sockets come first in the table, so the thousands of others are not read.
    private static void read(BufferedReader lines, Set<String> found) throws IOException {
        lines.readLine();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] columns = BLANKS.split(line.strip(), -1);
            if (!columns[STATE].equals(LISTEN)) {
                return;
            }
            String address = columns[ADDRESS];
            found.add(address.substring(address.length() - ADDRESS_DIGITS));
        }
    }

    /// @param address an IPv4 address other than the wildcard
    boolean contains(InetSocketAddress address) {
        byte[] bytes = address.getAddress().getAddress();
        return addresses.contains(String.format(
                Locale.ROOT, "%02X%02X%02X%02X:%04X", bytes[3], bytes[2], bytes[1], bytes[0], address.getPort()));
    }
}
