package io.quorate.acceptance.storm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Member;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.simulation.history.ClientEvent;
import io.quorate.simulation.history.HistoryChecker;
import io.quorate.simulation.reference.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// All committed txns, read from the servers' logs. The logs are read repeatedly, because a server discards its log
/// when it is synchronized by a snapshot.
final class CommittedTxns {
    private static final String ZXID_LABEL = "Zxid: 0x";

    private final SortedMap<Zxid, LoggedTxn> txns = new TreeMap<>();

    /// Adds the txns that these serving members have applied, which are committed.
    void collect(Collection<Member> serving) throws IOException {
        for (Member member : serving) {
            String srvr = member.ask("srvr");
            Zxid applied = srvr.lines()
                    .filter(line -> line.startsWith(ZXID_LABEL))
                    .map(line -> new Zxid(Long.parseUnsignedLong(line.substring(ZXID_LABEL.length()), 16)))
                    .findFirst()
                    .orElse(Zxid.ZERO);
            collect(member, applied);
        }
    }

    /// Adds all txns of stopped servers whose histories agree.
    void collectAll(Collection<Member> stopped) {
        stopped.forEach(member -> collect(member, new Zxid(Long.MAX_VALUE)));
    }

    private void collect(Member member, Zxid upTo) {
        for (Path log : member.data().logs()) {
            for (byte[] entry : DataFiles.entries(log)) {
                LoggedTxn txn = TxnCodec.decode(entry);
                if (txn.zxid().isAfter(upTo)) {
                    return;
                }
                add(txn, member);
            }
        }
    }

    private void add(LoggedTxn txn, Member member) {
        LoggedTxn known = txns.putIfAbsent(txn.zxid(), txn);
        assertThat(known == null || Arrays.equals(known.encoded(), txn.encoded()))
                .as("%s on %s is what it is elsewhere", txn, member)
                .isTrue();
    }

    /// Replays the txns, which must have no gaps, on the reference implementation, and checks the clients' replies
    /// against it.
    HistoryChecker verify(List<ClientEvent> entries, Reference reference) {
        HistoryChecker histories = HistoryChecker.offline(reference);
        entries.forEach(histories::record);
        Zxid last = Zxid.ZERO;
        for (LoggedTxn txn : txns.values()) {
            assertThat(txn.zxid().follows(last))
                    .as("%s comes after %s", txn, last)
                    .isTrue();
            last = txn.zxid();
            reference.commit(txn.header(), txn.txn());
            if (txn.digest() != null) {
                assertThat(reference.at(last).digest())
                        .as("digest after %s", txn)
                        .isEqualTo(txn.digest().treeDigest());
            }
            histories.committed(txn.header(), txn.txn());
        }
        histories.ended();
        return histories;
    }
}
