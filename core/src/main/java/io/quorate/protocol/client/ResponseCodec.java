package io.quorate.protocol.client;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.protocol.AclCodec;
import io.quorate.protocol.EncodedNames;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes the bodies of successful replies, including the results inside a multi reply.
final class ResponseCodec {
    private static final int STAT_BYTES = 68;

    private ResponseCodec() {}

    /// @throws MalformedException if the bytes are not a valid reply to `op`
    static Response read(OpCode op, JuteReader in) {
        return switch (op) {
            case CREATE, CREATE_IF_NOT_EXISTS, SYNC -> new Response.Path(in.readString());
            case CREATE2, CREATE_CONTAINER, CREATE_TTL ->
                new Response.Created(in.readNonNullString("path"), readStat(in));
            case EXISTS, SET_DATA, SET_ACL -> new Response.StatOnly(readStat(in));
            case GET_DATA, RECONFIG -> new Response.Data(in.readBuffer(), readStat(in));
            case GET_ACL -> new Response.AclAndStat(AclCodec.readStored(in, List.of()), readStat(in));
            case GET_CHILDREN, GET_EPHEMERALS, LIST_RECURSIVE -> new Response.Names(readNames(in));
            case GET_CHILDREN2, FILTERED_LIST -> new Response.NamesAndStat(readNames(in), readStat(in));
            case LIST_WITH_STATS_AND_DATA ->
                new Response.Listing(
                        readNames(in),
                        readStat(in),
                        in.readVector(STAT_BYTES, ResponseCodec::readStat),
                        in.<byte @Nullable []>readVector(Integer.BYTES, JuteReader::readBuffer));
            case GET_ALL_CHILDREN_NUMBER -> new Response.Count(in.readInt());
            case WHO_AM_I ->
                new Response.Identities(in.readVector(AclCodec.MIN_IDENTITY_BYTES, ResponseCodec::readUser));
            case SASL -> new Response.Token(in.readBuffer());
            case ADD_WATCH -> readWatchAdded(in);
            case MULTI, MULTI_READ -> readMulti(op, in);
            case DELETE, CHECK, PING, AUTH, CHECK_WATCHES, REMOVE_WATCHES, SET_WATCHES, SET_WATCHES2 ->
                new Response.Empty();
            case CHECK_NOT_EXISTS, CHECK_STAT, TRY_REMOVE, REMOVE_RECURSIVE -> new Response.Empty();
            case CREATE_SESSION, CLOSE_SESSION, DELETE_CONTAINER, ERROR -> new Response.Empty();
        };
    }

    static void write(Response response, JuteWriter out) {
        switch (response) {
            case Response.StatOnly(Stat stat) -> writeStat(stat, out);
            case Response.Data(byte[] data, Stat stat) -> {
                out.writeBuffer(data);
                writeStat(stat, out);
            }
            case Response.Empty ignored -> {}
            case Response.Path(String path) -> out.writeString(path);
            case Response.Created(String path, Stat stat) -> {
                out.writeString(path);
                writeStat(stat, out);
            }
            case Response.AclAndStat(List<Acl> acl, Stat stat) -> {
                AclCodec.write(acl, out);
                writeStat(stat, out);
            }
            case Response.Names(List<String> names) -> writeNames(names, out);
            case Response.NamesAndStat(List<String> names, Stat stat) -> {
                writeNames(names, out);
                writeStat(stat, out);
            }
            case Response.Listing listing -> writeListing(listing, out);
            case Response.Count(int count) -> out.writeInt(count);
            case Response.Identities(List<Identity> identities) -> writeIdentities(identities, out);
            case Response.Token(byte[] token) -> out.writeBuffer(token);
            case Response.WatchAdded ignored -> out.writeInt(ErrorCode.OK.code());
            case Response.Multi(List<Response.Result> results) -> writeMulti(results, out);
            case Response.MultiRead(List<Response.Result> results) -> writeMultiRead(results, out);
        }
    }

    /// A vector of strings; a null vector reads as an empty list.
    static List<String> readNames(JuteReader in) {
        int count = in.readCount(Integer.BYTES);
        if (count <= 0) {
            return List.of();
        }
        String[] names = new String[count];
        for (int i = 0; i < count; i++) {
            names[i] = in.readNonNullString("string in a vector");
        }
        return List.of(names);
    }

    static void writeNames(List<String> names, JuteWriter out) {
        out.writeInt(names.size());
        if (names instanceof EncodedNames encoded) {
            out.writeBytes(encoded.bytes());
        } else {
            names.forEach(out::writeString);
        }
    }

    static Stat readStat(JuteReader in) {
        return new Stat(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readInt(),
                in.readInt(),
                in.readInt(),
                in.readLong(),
                in.readInt(),
                in.readInt(),
                in.readLong());
    }

    static void writeStat(Stat stat, JuteWriter out) {
        out.writeLong(stat.czxid());
        out.writeLong(stat.mzxid());
        out.writeLong(stat.ctime());
        out.writeLong(stat.mtime());
        out.writeInt(stat.version());
        out.writeInt(stat.cversion());
        out.writeInt(stat.aversion());
        out.writeLong(stat.ephemeralOwner());
        out.writeInt(stat.dataLength());
        out.writeInt(stat.numChildren());
        out.writeLong(stat.pzxid());
    }

    private static void writeListing(Response.Listing listing, JuteWriter out) {
        writeNames(listing.names(), out);
        writeStat(listing.stat(), out);
        out.writeInt(listing.stats().size());
        listing.stats().forEach(stat -> writeStat(stat, out));
        out.writeInt(listing.data().size());
        listing.data().forEach(out::writeBuffer);
    }

    private static Identity readUser(JuteReader in) {
        String scheme = in.readNonNullString("scheme of an identity");
        // ZooKeeper sends a null user name if it has no provider for the scheme.
        String user = in.readString();
        return new Identity(scheme, user == null ? "" : user);
    }

    private static void writeIdentities(List<Identity> identities, JuteWriter out) {
        out.writeInt(identities.size());
        for (Identity identity : identities) {
            AclCodec.writeIdentity(identity, out);
        }
    }

    private static Response readWatchAdded(JuteReader in) {
        int error = in.readInt();
        if (error != ErrorCode.OK.code()) {
            throw new MalformedException("successful addWatch reply contains error " + error + "; expected 0");
        }
        return new Response.WatchAdded();
    }

    private static Response readMulti(OpCode multi, JuteReader in) {
        List<Response.Result> results = new ArrayList<>();
        MultiHeader header = MultiHeader.read(in);
        while (!header.done()) {
            results.add(readResult(multi, header, in));
            header = MultiHeader.read(in);
        }
        boolean keeperFormat = results.stream().anyMatch(ResponseCodec::isKeeperFailure);
        if (keeperFormat && results.stream().anyMatch(result -> result.op() == OpCode.ERROR)) {
            throw new MalformedException("reply to " + multi + " before byte " + in.position()
                    + " mixes ZooKeeper's and ClickHouse Keeper's error formats; expected only one");
        }
        List<Response.Result> all = Collections.unmodifiableList(results);
        return keeperFormat ? new Response.MultiRead(all) : new Response.Multi(all);
    }

    private static boolean isKeeperFailure(Response.Result result) {
        return result.op() != OpCode.ERROR && result.error() != ErrorCode.OK;
    }

    private static Response.Result readResult(OpCode multi, MultiHeader header, JuteReader in) {
        int type = header.type();
        OpCode op = OpCode.of(type);
        if (op == null || op == OpCode.MULTI || op == OpCode.MULTI_READ) {
            throw new MalformedException("result of type " + type + " in a multi reply before byte " + in.position()
                    + "; expected an operation that is allowed in a multi, or -1");
        }
        if (multi == OpCode.MULTI_READ && op != OpCode.ERROR && header.error() != ErrorCode.OK.code()) {
            return new Response.Result(op, ErrorCode.of(header.error()), new Response.Empty());
        }
        return op == OpCode.ERROR
                ? Response.Result.failed(ErrorCode.of(in.readInt()))
                : new Response.Result(op, ErrorCode.OK, read(op, in));
    }

    private static void writeMultiRead(List<Response.Result> results, JuteWriter out) {
        for (Response.Result result : results) {
            // ClickHouse Keeper reports a filtered list as getChildren2.
            OpCode headerOp = result.op() == OpCode.FILTERED_LIST ? OpCode.GET_CHILDREN2 : result.op();
            new MultiHeader(headerOp.code(), false, result.error().code()).write(out);
            if (result.error() == ErrorCode.OK) {
                write(result.body(), out);
            }
        }
        MultiHeader.DONE.write(out);
    }

    /// In a failed multi, the operations before the failed one are also written as errors, with code 0.
    private static void writeMulti(List<Response.Result> results, JuteWriter out) {
        for (Response.Result result : results) {
            int code = result.error().code();
            if (result.op() == OpCode.ERROR || result.error() != ErrorCode.OK) {
                new MultiHeader(OpCode.ERROR.code(), false, code).write(out);
                out.writeInt(code);
            } else {
                new MultiHeader(result.op().code(), false, code).write(out);
                write(result.body(), out);
            }
        }
        MultiHeader.DONE.write(out);
    }
}
