package io.quorate.toolkit;

import io.quorate.admin.Fields;
import io.quorate.model.Acl;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.shell.format.JsonLine;
import io.quorate.storage.log.LogRecords;
import java.time.Instant;
import java.util.List;

/// A record of a log file as a JSON object.

final class TxnJson {
    private TxnJson() {}

    static Fields of(LogRecords.Entry entry) {
        Fields fields = new Fields().with("intact", entry.hasValidChecksum());
        try {
            LoggedTxn logged = TxnCodec.decode(entry.txn());
            TxnHeader header = logged.header();
            return fields.with("time", Instant.ofEpochMilli(header.timeMillis()))
                    .with("zxid", header.zxid())
                    .with("session", header.session())
                    .with("cxid", header.cxid())
                    .with(of(logged.txn()).values());
        } catch (MalformedException e) {
            return fields.with("unreadable", e.getMessage());
        }
    }

    private static Fields of(Txn txn) {
        Fields fields = new Fields().with("type", TxnText.word(txn.type()));
        return switch (txn) {
            case Txn.Create create ->
                fields.with("path", create.path())
                        .with(JsonLine.data(create.data()))
                        .with("acl", JsonLine.acl(create.acl()))
                        .with("ephemeral", create.ephemeral())
                        .with("ttl_millis", create.ttlMillis());
            case Txn.SetData(var ignored, String path, byte[] data, int version) ->
                fields.with("path", path).with(JsonLine.data(data)).with("version", version);
            case Txn.Delete(var ignored, String path) -> fields.with("path", path);
            case Txn.SetAcl(String path, List<Acl> acl, int version) ->
                fields.with("path", path).with("acl", JsonLine.acl(acl)).with("version", version);
            case Txn.Check(String path, int version) ->
                fields.with("path", path).with("version", version);
            case Txn.CreateSession(int timeoutMillis) -> fields.with("timeout_millis", timeoutMillis);
            case Txn.CloseSession(List<String> ephemerals) -> fields.with("ephemerals", ephemerals);
            case Txn.Failed failed -> fields.with("error", failed.error().code());
            case Txn.Multi(List<Txn> txns) ->
                fields.with("txns", txns.stream().map(TxnJson::of).toList());
        };
    }
}
