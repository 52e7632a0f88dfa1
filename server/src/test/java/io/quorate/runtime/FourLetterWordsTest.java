package io.quorate.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.admin.words.FourLetterAnswers;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sends words to an in-process server as `nc` does: the word, then a half-close.
@Timeout(120)
final class FourLetterWordsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    Path directory;

    @AutoClose
    private final InProcessServers servers = new InProcessServers();

    private int start(String settings) throws Exception {
        return servers.startServing(directory, "admin.enableServer=false\n" + settings)
                .clientPort();
    }

    private static String ask(InetAddress host, int port, String word) throws IOException {
        try (Socket socket = new Socket(host, port)) {
            socket.getOutputStream().write(word.getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void aListWithBlanksAndMistakesAllowsItsWordsAndNoOthers() throws Exception {
        servers.system.setProperty("zookeeper.4lw.commands.whitelist", "one two,,, ?! , stat, ruok ,  ");
        int port = start("");
        for (String word : FourLetterAnswers.KNOWN) {
            if (word.length() == 4) {
                String reply = ask(LOOPBACK, port, word);
                assertThat(reply).as(word).isNotEmpty();
                assertThat(reply.equals(word + " is not executed because it is not in the whitelist.\n"))
                        .as(word)
                        .isEqualTo(!List.of("srvr", "cond", "stat", "ruok").contains(word));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"srvr,mntr\"", "'srvr', 'mntr'", "srvr, mntr # not ruok", "\"mntr\" # a, \"ruok\""})
    void quotesAndACommentDoNotBelongToTheWords(String list) throws Exception {
        int port = start("4lw.commands.whitelist=" + list);
        assertThat(ask(LOOPBACK, port, "mntr")).startsWith("zk_version\t");
        assertThat(ask(LOOPBACK, port, "ruok")).contains("not in the whitelist");
    }

    @Test
    void aWordInACommentThatZooKeeperAllowsStaysAllowed() throws Exception {
        int port = start("4lw.commands.whitelist=srvr # for probes, ruok");
        assertThat(ask(LOOPBACK, port, "ruok")).isEqualTo("imok");
    }

    @Test
    void ensembleNamesMayHaveBlanksAroundThem() throws Exception {
        servers.system.setProperty("zookeeper.ensembleAuthName", " red,green, blue ");
        int port = start("authProvider.1=org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider");
        for (String name : List.of("red", "green", "blue")) {
            ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 30_000, _ -> {});
            try {
                client.addAuthInfo("ensemble", name.getBytes(UTF_8));
                assertThat(client.exists("/", false)).as(name).isNotNull();
            } finally {
                client.close();
            }
        }
    }

    /// Like a ping, an auth packet has a fixed negative xid.
    @Test
    void consShowsTheLastXidOfARegularRequest() throws Exception {
        int port = start("4lw.commands.whitelist=cons");
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 30_000, _ -> {});
        try {
            assertThat(client.exists("/", false)).isNotNull();
            client.addAuthInfo("digest", "a:b".getBytes(UTF_8));
            Eventually.holds(
                    "the auth packet is read",
                    () -> !ask(LOOPBACK, port, "cons").contains("lop=EXIS"));
            assertThat(ask(LOOPBACK, port, "cons")).contains(",lcxid=0x1,");
        } finally {
            client.close();
        }
    }

    @Test
    void anIpv6AddressIsInBrackets() throws Exception {
        InetAddress host = InetAddress.getAllByName("::1")[0];
        assumeTrue(NetworkInterface.getByInetAddress(host) != null, "this machine has no IPv6");
        assertThat(ask(host, start("4lw.commands.whitelist=cons"), "cons")).startsWith(" /[0:0:0:0:0:0:0:1]:");
    }
}
