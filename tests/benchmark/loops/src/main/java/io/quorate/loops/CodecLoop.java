package io.quorate.loops;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.protocol.txn.TxnHeader;
import org.openjdk.jmh.annotations.Benchmark;

/// Encoding and decoding of the most frequent requests, replies and txns.
public class CodecLoop extends Microbenchmark {
    private static final String PATH = "/some/path/of/thirty/characters";

    private final byte[] get = request(new Request.Watchable(OpCode.GET_DATA, PATH, false));
    private final byte[] set = request(new Request.SetData(PATH, new byte[100], -1));
    private final ServerMessage data = new ServerMessage.Reply(
            1,
            new Zxid(1),
            ErrorCode.OK,
            new Response.Data(new byte[100], new Stat(1, 1, 0, 0, 0, 0, 0, 0, 100, 0, 1)));
    private final TxnHeader header = new TxnHeader(new SessionId(1), 1, new Zxid(1), 1);
    private final Txn txn = new Txn.SetData(OpCode.SET_DATA, PATH, new byte[100], 1);
    private final TxnDigest digest = new TxnDigest(TxnDigest.VERSION, 1);
    private final byte[] entry = TxnCodec.encode(header, txn, digest);
    private final JuteWriter out = new JuteWriter();

    private static byte[] request(Request request) {
        var writer = new JuteWriter();
        ClientCodec.writeRequest(1, request, writer);
        return writer.toByteArray();
    }

    @Benchmark
    public ClientCodec.RequestFrame readGetData() {
        return ClientCodec.readRequest(get);
    }

    @Benchmark
    public ClientCodec.RequestFrame readSetData() {
        return ClientCodec.readRequest(set);
    }

    @Benchmark
    public int writeData() {
        out.reset();
        ClientCodec.writeMessage(data, out);
        return out.size();
    }

    @Benchmark
    public byte[] writeTxn() {
        return TxnCodec.encode(header, txn, digest);
    }

    @Benchmark
    public LoggedTxn readTxn() {
        return TxnCodec.decode(entry);
    }
}
