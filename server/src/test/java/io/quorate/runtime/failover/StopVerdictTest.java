package io.quorate.runtime.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StopVerdictTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | 123  | 1 | YES     | in sync: servers 2, 3.
            3 | 12   | 3 | YES     | in sync: servers 1, 2.
            3 | 12   | 2 | NO      | without server 2: server 3 is not in sync.
            3 | 1    | 3 | NO      | server 2 is not in sync
            5 | 1234 | 1 | YES     | servers 2, 3, 4
            5 | 123  | 1 | NO      | servers 4, 5 are not in sync
            3 | ''   | 1 | UNKNOWN | not known
            3 | ''   | 9 | YES     | does not vote
            2 | 12   | 1 | NEVER   | Every quorum of the 2 voters includes server 1
            2 | ''   | 1 | NEVER   | never tolerates
            1 | 1    | 1 | NEVER   | the only voter
            """)
    void votersInSyncMustRemainAQuorum(int voters, String inSync, int server, StopVerdict.Answer answer, String reason)
            throws Exception {
        EnsembleConfig config = config(voters, "server.9=h:90:91:observer\n");
        StopVerdict verdict = StopVerdict.of(config, ids(inSync), new ServerId(server));
        assertThat(verdict.answer()).isEqualTo(answer);
        assertThat(verdict.reason()).contains(reason);
    }

    @Test
    void onlyARefusalNamesTheRejoiningVoters() throws Exception {
        StopVerdict no = StopVerdict.of(config(5, ""), ids("123"), new ServerId(1));
        assertThat(no.withRejoining(ids("4")).reason()).contains("Wait for server 4 to finish rejoining");
        StopVerdict yes = StopVerdict.of(config(5, ""), ids("1235"), new ServerId(1));
        assertThat(yes.withRejoining(ids("4"))).isEqualTo(yes);
    }

    @Test
    void weightsDecide() throws Exception {
        EnsembleConfig config = config(3, "group.1=1:2:3\nweight.1=3\nweight.2=1\nweight.3=1\n");
        assertThat(StopVerdict.of(config, ids("123"), new ServerId(1)).answer()).isEqualTo(StopVerdict.Answer.NEVER);
        assertThat(StopVerdict.of(config, ids("12"), new ServerId(2)).answer()).isEqualTo(StopVerdict.Answer.YES);
    }

    private static EnsembleConfig config(int voters, String more) throws Exception {
        StringBuilder lines = new StringBuilder(more);
        for (int id = 1; id <= voters; id++) {
            lines.append("server.%d=h:%d0:%d1:participant\n".formatted(id, id, id));
        }
        return ConfigLines.parse(lines + "version=0");
    }

    private static List<ServerId> ids(String digits) {
        return digits.chars().mapToObj(digit -> new ServerId(digit - '0')).toList();
    }
}
