package program;

import io.quorate.client.Client;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.zip.CRC32;

/// Prints all znodes of a server, and all that is known of each: `Znodes SERVER`. Of the system's znodes only quotas
/// are shown, since the others are about the server.
public final class Znodes {
    private static final int SHOWN_BYTES = 100;

    private final Client client;
    private final PrintStream out;

    private Znodes(Client client, PrintStream out) {
        this.client = client;
        this.out = out;
    }

    public static void main(String[] arguments) throws InterruptedException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try (Client client = Connection.open(arguments[0], Duration.ofSeconds(30), event -> {})) {
            // Otherwise a follower may show what is older.
            Client.await(client.sync("/"));
            new Znodes(client, out).print("/");
        }
    }

    private void print(String path) throws InterruptedException {
        boolean system = path.equals("/zookeeper");
        List<String> names =
                Client.await(client.getAllChildren(path)).names().stream().sorted().toList();
        if (!system && !path.equals("/")) {
            out.println(path);
            Response.Data data = Client.await(client.getData(path, false));
            out.println("    " + text(data.data()));
            StringBuilder acl = new StringBuilder("   ");
            for (Acl entry : Client.await(client.getAcl(path)).acl()) {
                acl.append(' ').append(entry.identity().scheme());
                acl.append(':').append(entry.identity().id()).append(':').append(entry.letters());
            }
            out.println(acl);
            out.println("    " + text(data.stat()));
        }
        for (String name : names) {
            if (!system || name.equals("quota")) {
                print(path.equals("/") ? "/" + name : path + "/" + name);
            }
        }
    }

    private static String text(byte[] data) {
        byte[] bytes = data == null ? new byte[0] : data;
        if (bytes.length > SHOWN_BYTES) {
            CRC32 crc = new CRC32();
            crc.update(bytes);
            return bytes.length + " bytes, CRC-32 " + Long.toHexString(crc.getValue());
        }
        StringBuilder text = new StringBuilder("\"");
        new String(bytes, StandardCharsets.ISO_8859_1)
                .chars()
                .forEach(c -> text.append(c < ' ' || c > '~' ? "\\x%02x".formatted(c) : (char) c));
        return text.append('"').toString();
    }

    private static String text(Stat stat) {
        return ("czxid=0x%x mzxid=0x%x pzxid=0x%x ctime=%s mtime=%s "
                        + "version=%d cversion=%d aversion=%d owner=0x%x children=%d")
                .formatted(
                        stat.czxid(),
                        stat.mzxid(),
                        stat.pzxid(),
                        Instant.ofEpochMilli(stat.ctime()),
                        Instant.ofEpochMilli(stat.mtime()),
                        stat.version(),
                        stat.cversion(),
                        stat.aversion(),
                        stat.ephemeralOwner(),
                        stat.numChildren());
    }
}
