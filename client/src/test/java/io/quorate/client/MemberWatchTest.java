package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which addresses a client takes from a changed configuration, and in which order it tries them.
final class MemberWatchTest {
    private static final ServerAddress SOURCE = ServerAddress.parse("192.0.2.1:9000");
    private static final ClientSettings SETTINGS = ClientSettings.of(ConnectString.parse("old:9000/app"));

    private static String after(ClientSettings settings, String line) {
        MemberWatch watch = new MemberWatch(settings);
        assertThat(watch.onConfig("server.1=old:1:2:participant;9000;9000\nversion=100000000", SOURCE))
                .isNull();
        return String.valueOf(watch.onConfig("server.2=" + line + "\nversion=100000005", SOURCE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            zk:1:2:participant;0.0.0.0:2181 [zk:2181] [zk:9000]
            zk:1:2:observer;front:2181;0.0.0.0:2281 [front:2181] [zk:2281]
            zk:1:2|other:1:2:participant;;2281 [zk:9000] [zk:2281]
            zk:1:2:participant [zk:9000] [zk:9000]
            [2001:db8::1]:1:2:participant;[0:0:0:0:0:0:0:0]:2181 [[2001:db8::1]:2181] [[2001:db8::1]:9000]
            zk:1:2:participant;localhost:2181;127.0.0.1:2281 [] []
            """)
    void aClientKeepsItsKindOfPort(String line, String plain, String secure) throws Exception {
        assertThat(after(SETTINGS, line)).isEqualTo(plain);
        assertThat(after(SETTINGS.withTls(new Tls(SSLContext.getDefault(), true)), line))
                .isEqualTo(secure);
    }

    @ParameterizedTest
    @CsvSource({
        "zk1:1:2:participant;9000, false",
        "old:1:2:participant;2181, false",
        "192.0.2.1:1:2:participant;9000, true"
    })
    void aClientBehindAProxyTakesNone(String line, boolean follows) {
        MemberWatch watch = new MemberWatch(SETTINGS);
        assertThat(watch.onConfig("server.1=" + line + "\nversion=1", SOURCE)).isNull();
        assertThat(watch.onConfig("server.2=zk2:1:2:participant;2181\nversion=2", SOURCE) != null)
                .isEqualTo(follows);
    }

    @Test
    void theGivenAddressesStayAndTheGroupThatHasAnsweredComesFirst() {
        List<ServerAddress> given = ConnectString.parse("a,b").servers();
        List<ServerAddress> members = ConnectString.parse("c,d").servers();
        ServerSelector selector = new ServerSelector(given, null, InetAddress::getAllByName);
        selector.answered(given.get(0));

        selector.setMembers(members);
        assertThat(selector.next()).isEqualTo(given.get(1));
        assertThat(selector.all()).startsWith(given.get(1), given.get(0)).containsAll(members);

        selector.answered(members.get(0));
        assertThat(selector.all()).startsWith(members.get(1), members.get(0)).containsAll(given);
    }
}
