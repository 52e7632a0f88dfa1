package io.quorate.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.ServerStats.Peer;
import io.quorate.zab.quorum.MalformedConfigException;
import io.quorate.zab.quorum.ServerLine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PresumedPortsTest {
    @ParameterizedTest
    @CsvSource({
        "b:2888:3888, b:2181",
        "[::2]:2888:3888, [::2]:2181",
        "a:2890:3890, a:2183",
        "b:2888:3888;c:7, c:7",
        "a:2999:3999, ''",
        "b:2890:3890, ''"
    })
    void onlyTheLayoutsOfGeneratedFilesGiveAnAddress(String third, String address) throws MalformedConfigException {
        var own = new Peer(ServerLine.parse("server.1", "a:2888:3888"));

        Peer peer = PresumedPorts.added(new Peer(ServerLine.parse("server.3", third)), own, 2181, -1);

        assertThat(peer.clientAddress()).isEqualTo(address);
        assertThat(peer.secureClientAddress()).isEmpty();
    }
}
