package io.quorate.zab.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import org.junit.jupiter.api.Test;

final class ListeningEntryTest {
    private static final ServerId ONE = new ServerId(1);
    private static final ServerId TWO = new ServerId(2);

    private static Configurations proposing(String lines) throws MalformedConfigException {
        return Configurations.of(ConfigLines.parse("server.1=a:2881:3881\nversion=1"))
                .propose(ConfigLines.parse(lines + "\nversion=2"));
    }

    @Test
    void aNewVoterMovesAtTheProposalAndAMemberAtTheCommit() throws MalformedConfigException {
        Configurations changing = proposing("server.1=a:2883:3883\nserver.2=a:2882:3882");

        assertThat(changing.listeningEntryOf(ONE)).isEqualTo(changing.current().member(ONE));
        assertThat(changing.listeningEntryOf(TWO)).isEqualTo(changing.lastSeen().member(TWO));
    }

    @Test
    void aNewVoterWaitsForAPortThatAMemberStillUses() throws MalformedConfigException {
        assertThat(proposing("server.2=a:2882:3881").listeningEntryOf(TWO)).isNull();
    }
}
