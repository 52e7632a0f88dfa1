package io.quorate.zab.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.model.ServerId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ConfigLinesTest {
    @Test
    void parsingAndPrintingRoundTrips() throws MalformedConfigException {
        String text = """
                server.1=127.0.0.1:42881:43881:participant;127.0.0.1:42181
                server.3=[fe80::1]:42883:43883:participant;[::]:42183
                server.4=host-4:42884:43884:observer
                version=100000005""";
        EnsembleConfig config = ConfigLines.parse(text);
        assertThat(config.text()).isEqualTo(text);
        assertThat(config.version()).isEqualTo(0x1_0000_0005L);
        assertThat(config.voterIds()).containsExactly(new ServerId(1), new ServerId(3));
        assertThat(config.isObserver(new ServerId(4))).isTrue();
    }

    @Test
    void rolesAreReadInAnyCaseAndMayBeMissing() throws MalformedConfigException {
        EnsembleConfig config = ConfigLines.parse("server.2=h:1:2:OBSERVER;2181\nserver.1=h:3:4;2182");
        assertThat(config.text()).isEqualTo("""
                server.1=h:3:4:participant;0.0.0.0:2182
                server.2=h:1:2:observer;0.0.0.0:2181
                version=0""");
    }

    /// The format of ZooKeeper 3.10.
    @Test
    void aLineMayHaveASecondPortForClientsWithTls() throws MalformedConfigException {
        EnsembleConfig config = ConfigLines.parse("""
                server.1=h:1:2;2181;2281
                server.2=h:3:4:observer;;[::1]:2281
                server.3=h:5:6;h:2181;
                server.4=h:7:8;;""");
        assertThat(config.lines()).isEqualTo("""
                server.1=h:1:2:participant;0.0.0.0:2181;0.0.0.0:2281
                server.2=h:3:4:observer;;[::1]:2281
                server.3=h:5:6:participant;h:2181
                server.4=h:7:8:participant
                """);
        assertThat(ConfigLines.parse(config.text())).isEqualTo(config);
        assertThat(errorMessage("server.1=h:1:2;2181;2281;2381")).contains(";clientPort;secureClientPort");
        assertThat(errorMessage("server.1=h:1:2;2181;x")).contains("instead of 'x'");
    }

    @Test
    void addressesOfAServerAreSortedByHost() throws MalformedConfigException {
        EnsembleConfig config = ConfigLines.parse("server.1=z:1:2|a:3:4:participant;5");
        assertThat(config.lines()).isEqualTo("server.1=a:3:4|z:1:2:participant;0.0.0.0:5\n");
        assertThat(errorMessage("server.1=z:1:2:observer|a:3:4:participant")).contains("different roles");
    }

    @Test
    void groupsAndWeightsAreKept() throws MalformedConfigException {
        String text = """
                server.1=h:1:2:participant
                server.2=h:3:4:participant
                server.3=h:5:6:participant
                group.1=1:2
                group.2=3
                weight.3=0
                version=a""";
        assertThat(ConfigLines.parse(text).text()).isEqualTo(text);
    }

    @Test
    void whereThereAreGroupsEachParticipantIsInOne() {
        assertThat(errorMessage("server.1=h:1:2\nserver.2=h:3:4\ngroup.1=1")).contains("Server 2 is not in a group");
        assertThat(errorMessage("server.1=h:1:2\ngroup.1=1\ngroup.2=1")).contains("Server 1 is in multiple groups");
        assertThat(errorMessage("server.1=h:1:2\ngroup.1=1\nweight.1=much")).contains("weight.1 says 'much'");
    }

    @Test
    void otherKeysAreRejected() {
        assertThat(errorMessage("server.1=h:1:2\ntickTime=2000")).startsWith("Unrecognised parameter: tickTime");
        assertThat(errorMessage("server.1=h:1:2\nversion=xyz")).contains("xyz");
        assertThat(errorMessage("nonsense")).startsWith("Unrecognised parameter: nonsense");
    }

    @Test
    void aMajorityIsMoreThanHalfOfTheParticipants() throws MalformedConfigException {
        EnsembleConfig config = ConfigLines.parse("""
                server.1=h:1:2
                server.2=h:3:4
                server.3=h:5:6
                server.4=h:7:8:observer""");
        assertThat(config.isQuorum(ids(1, 2))).isTrue();
        assertThat(config.isQuorum(ids(1, 4, 9))).as("one vote").isFalse();
    }

    /// Groups of 3, 3 and 1 servers. The last group has weight 0 and does not count.
    @Test
    void groupsWithoutWeightDoNotCount() throws MalformedConfigException {
        EnsembleConfig config = ConfigLines.parse(TestConfigs.participants(7).lines() + """
                group.1=1:2:3
                group.2=4:5:6
                group.3=7
                weight.7=0""");
        assertThat(config.isQuorum(ids(1, 2, 4, 5))).isTrue();
        assertThat(config.isQuorum(ids(1, 2, 3, 4, 7))).as("one of two groups").isFalse();
        assertThat(config.mayLead(new ServerId(7))).isFalse();
        assertThat(config.isQuorum(List.of())).isFalse();
    }

    @Test
    void serverWithMostOfTheWeightIsAQuorumOfItsGroup() throws MalformedConfigException {
        EnsembleConfig config = ConfigLines.parse("server.1=h:1:2\nserver.2=h:3:4\ngroup.1=1:2\nweight.1=3");
        assertThat(config.isQuorum(ids(1))).isTrue();
        assertThat(config.isQuorum(ids(2))).isFalse();
    }

    /// With any groups and weights, two quorums have at least one server in common.
    @Test
    void anyTwoQuorumsIntersect() throws MalformedConfigException {
        EnsembleConfig config = ConfigLines.parse(TestConfigs.participants(6).lines() + """
                group.1=1:2
                group.2=3:4
                group.3=5:6
                weight.1=2
                weight.5=3""");
        for (int a = 0; a < 64; a++) {
            for (int b = 0; b < 64; b++) {
                if ((a & b) == 0) {
                    assertThat(config.isQuorum(set(a)) && config.isQuorum(set(b)))
                            .as("%s and %s", set(a), set(b))
                            .isFalse();
                }
            }
        }
    }

    private static List<ServerId> set(int bits) {
        return LongStream.rangeClosed(1, 6)
                .filter(id -> (bits >> (id - 1) & 1) == 1)
                .mapToObj(ServerId::new)
                .toList();
    }

    private static List<ServerId> ids(long... ids) {
        return LongStream.of(ids).mapToObj(ServerId::new).toList();
    }

    private static String errorMessage(String text) {
        StringBuilder message = new StringBuilder();
        assertThatExceptionOfType(MalformedConfigException.class)
                .isThrownBy(() -> ConfigLines.parse(text))
                .satisfies(e -> message.append(e.getMessage()));
        return message.toString();
    }
}
