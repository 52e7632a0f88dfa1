package org.apache.zookeeper.client;

import io.quorate.client.ServerAddress;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.CommandException;
import io.quorate.mains.JavaVersion;
import io.quorate.probe.Probe;
import java.io.IOException;

/// Sends a server one of the four-letter words: `FourLetterWordMain <host> <port> <word> [secure]`. With `true`
/// as the last argument it connects over TLS, with the keys that `zookeeper.ssl.*` names: as system properties, or in
/// the file of `QUORATE_CLIENT_CONFIGURATION`.
public final class FourLetterWordMain {
    private static final int TIMEOUT_MILLIS = 5000;

    private FourLetterWordMain() {}

    public static void main(String[] arguments) throws IOException {
        JavaVersion.require();
        if (arguments.length != 3 && arguments.length != 4) {
            System.out.println("Usage: FourLetterWordMain <host> <port> <cmd> <secure(optional)>");
            return;
        }
        ServerAddress server = new ServerAddress(arguments[0], Integer.parseInt(arguments[1]));
        boolean secure = arguments.length == 4 && Boolean.parseBoolean(arguments[3]);
        String word = arguments[2];
        Probe probe = secure ? Secure.probe() : Probe.PLAIN;
        // For `zkServer.sh status`, which explains why a server refuses the connection.
        boolean status = secure && word.equals("srvr");
        System.out.println(status ? probe.srvr(server, TIMEOUT_MILLIS) : probe.ask(server, word, TIMEOUT_MILLIS));
    }

    /// A class of its own, as the JVM loads the type of a caught exception before `main` runs.
    private static final class Secure {
        static Probe probe() throws IOException {
            try {
                return Probe.with(
                        ClientConfiguration.read(null, System.getenv()).stores());
            } catch (CommandException e) {
                throw new IOException(e.sentence(), e);
            }
        }
    }
}
