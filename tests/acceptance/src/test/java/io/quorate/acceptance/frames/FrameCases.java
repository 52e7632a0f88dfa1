package io.quorate.acceptance.frames;

import static io.quorate.acceptance.frames.Bytes.handshake;
import static io.quorate.acceptance.frames.Bytes.header;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs.OpCode;

/// Frames that a client should not send.
final class FrameCases {
    private static final int MAX_FRAME = 0xfffff;
    private static final int XID = 7;

    /// All opcodes of ZooKeeper 3.9, and some undefined ones.
    private static final int[] OPERATIONS = Stream.of(
                    IntStream.of(Integer.MIN_VALUE, -12, -11, -10),
                    IntStream.rangeClosed(-2, 23),
                    IntStream.rangeClosed(99, 108),
                    IntStream.of(500, Integer.MAX_VALUE))
            .flatMapToInt(range -> range)
            .toArray();

    private final List<FrameCase> cases = new ArrayList<>();

    private FrameCases() {}

    static List<FrameCase> all() {
        FrameCases all = new FrameCases();
        all.firstLengths();
        all.handshakes();
        all.otherProtocols();
        all.laterLengths();
        all.operations();
        all.fields();
        all.multis();
        all.watches();
        all.identities();
        all.oddButLegal();
        return List.copyOf(all.cases);
    }

    private void first(String name, byte[] bytes) {
        cases.add(new FrameCase("first: " + name, false, bytes, false));
    }

    private void first(String name, Bytes bytes) {
        first(name, bytes.framed());
    }

    private void later(String name, byte[] bytes) {
        cases.add(new FrameCase("later: " + name, true, bytes, false));
    }

    private void later(String name, Bytes bytes) {
        later(name, bytes.framed());
    }

    private void incomplete(String name, Bytes bytes) {
        cases.add(new FrameCase(name, name.startsWith("later"), bytes.unframed(), true));
    }

    // ---- before there is a session

    private void firstLengths() {
        for (int length : new int[] {-1, Integer.MIN_VALUE, MAX_FRAME + 1, Integer.MAX_VALUE}) {
            first("length " + length, new Bytes().number(length).unframed());
        }
        for (int length : new int[] {0, 1, 4, 8, 27, 28, 43}) {
            first("frame of " + length + " zero bytes", new Bytes().repeated(0, length));
        }
        incomplete("first: half a length", new Bytes().repeated(0, 2));
        incomplete("first: half a handshake", new Bytes().number(45).repeated(0, 20));
        incomplete("first: the largest length", new Bytes().number(MAX_FRAME));
    }

    private static Bytes upToPassword() {
        return handshake(0, 0, 30_000, 0);
    }

    private static Bytes wholeHandshake(int version, long zxid, int timeout, long session) {
        return handshake(version, zxid, timeout, session).zeroPassword().one(0);
    }

    private void handshakes() {
        first("handshake without the flag", upToPassword().zeroPassword());
        first("handshake with bytes behind it", wholeHandshake(0, 0, 30_000, 0).repeated(9, 30));
        first("handshake with a strange flag", upToPassword().zeroPassword().one(77));
        first("handshake of another version", wholeHandshake(99, 0, 30_000, 0));
        for (int timeout : new int[] {Integer.MIN_VALUE, -1, 0, 1, Integer.MAX_VALUE}) {
            first("timeout " + timeout, wholeHandshake(0, 0, timeout, 0));
        }
        first("zxid of the future", wholeHandshake(0, Long.MAX_VALUE, 30_000, 0));
        first("negative zxid", wholeHandshake(0, -1, 30_000, 0));
        first("session that nobody knows", wholeHandshake(0, 0, 30_000, 4711));
        first("negative session", wholeHandshake(0, 0, 30_000, -1));
        for (int length : new int[] {-2, Integer.MIN_VALUE, 17, Integer.MAX_VALUE}) {
            first(
                    "password that announces " + length,
                    upToPassword().number(length).repeated(0, 16));
        }
        first("null password", upToPassword().number(-1).one(0));
        first(
                "null password of a session",
                handshake(0, 0, 30_000, 4711).number(-1).one(0));
        first("empty password", upToPassword().number(0).one(0));
        first(
                "password of 100 bytes",
                upToPassword().number(100).repeated(1, 100).one(0));
        first("handshake of 100000 bytes", wholeHandshake(0, 0, 30_000, 0).repeated(0, 100_000));
    }

    private void otherProtocols() {
        for (String text : List.of("what", "RUOK", "GET / HTTP/1.1\r\nHost: zk\r\n\r\n", "SSH-2.0-x\r\n", "\r\n\r\n")) {
            first(
                    "the text " + text.strip().lines().findFirst().orElse("of empty lines"),
                    text.getBytes(StandardCharsets.US_ASCII));
        }
        first("the beginning of TLS", new byte[] {0x16, 3, 1, 2, 0, 1, 0, 1, (byte) 0xfc, 3, 3, 0, 0, 0, 0, 0});
    }

    // ---- in a session

    private static Bytes request(int operation) {
        return header(XID, operation);
    }

    private void laterLengths() {
        for (int length : new int[] {-1, Integer.MIN_VALUE, MAX_FRAME + 1, Integer.MAX_VALUE}) {
            later("length " + length, new Bytes().number(length).unframed());
        }
        for (int length : new int[] {0, 1, 4, 7}) {
            later("frame of " + length + " bytes", new Bytes().repeated(0, length));
        }
        later("a four-letter word", "ruok".getBytes(StandardCharsets.US_ASCII));
        later("a second handshake", Bytes.newSession(30_000));
        incomplete("later: half a request", new Bytes().number(100).number(XID));
        incomplete("later: the largest length", new Bytes().number(MAX_FRAME));
    }

    private void operations() {
        for (int operation : OPERATIONS) {
            later("operation " + operation + " without a body", request(operation));
            later("operation " + operation + " of zeros", request(operation).repeated(0, 60));
            later("operation " + operation + " of ones", request(operation).repeated(0xff, 60));
            later(
                    "operation " + operation + " with a path and an end",
                    request(operation).text("/x"));
        }
    }

    private static Bytes createUpToAcl(int operation) {
        return request(operation).text("/none/frames").text("");
    }

    private void fields() {
        for (int length : new int[] {-2, Integer.MIN_VALUE, 3, MAX_FRAME, Integer.MAX_VALUE}) {
            later(
                    "path that announces " + length,
                    request(OpCode.getData).number(length).raw((byte) '/', (byte) 0));
            later(
                    "data that announces " + length,
                    request(OpCode.setData).text("/frames").number(length).repeated(0, 2));
        }
        later("null path", request(OpCode.getData).number(-1).one(0));
        later(
                "path that is no UTF-8",
                request(OpCode.getData)
                        .number(3)
                        .raw((byte) '/', (byte) 0xff, (byte) 0xfe)
                        .one(0));
        later("watch of 77", request(OpCode.exists).text("/").one(77));
        for (int count : new int[] {-2, Integer.MIN_VALUE, 2, Integer.MAX_VALUE}) {
            later(
                    "ACL of " + count + " entries",
                    createUpToAcl(OpCode.create)
                            .number(count)
                            .number(31)
                            .text("world")
                            .text("anyone"));
            later(
                    "watches of " + count,
                    request(OpCode.setWatches).longNumber(0).number(count).text("/"));
        }
        later("null ACL", createUpToAcl(OpCode.create).number(-1).number(0));
        for (int flags : new int[] {-1, 4, 5, 7, 99, Integer.MAX_VALUE}) {
            later(
                    "create with flags " + flags,
                    createUpToAcl(OpCode.create).openAcl().number(flags));
        }
        later(
                "createTTL without a time to live",
                createUpToAcl(OpCode.createTTL).openAcl().number(5));
    }

    private static Bytes part(Bytes bytes, int type, boolean done) {
        return bytes.number(type).one(done ? 1 : 0).number(-1);
    }

    private static Bytes multi(int operation, int type) {
        return part(request(operation), type, false);
    }

    private void multis() {
        later(
                "multi without an end",
                multi(OpCode.multi, OpCode.check).text("/").number(-1));
        later("multi that only ends", part(request(OpCode.multi), -1, true));
        later("multiRead that only ends", part(request(OpCode.multiRead), -1, true));
        later(
                "multi with half a part",
                multi(OpCode.multi, OpCode.check).text("/").one(0));
        later(
                "multi with half a header",
                request(OpCode.multi).number(OpCode.check).one(0));
        for (int type : new int[] {-11, -1, 0, 3, 4, 7, 9, 14, 22, 99, 100}) {
            later(
                    "multi with operation " + type,
                    part(multi(OpCode.multi, type).text("/").one(0), -1, true));
            later(
                    "multiRead with operation " + type,
                    part(multi(OpCode.multiRead, type).text("/").one(0), -1, true));
        }
        later("multi in a multi", part(part(multi(OpCode.multi, OpCode.multi), -1, true), -1, true));
        later(
                "multi that reads as well",
                part(
                        part(multi(OpCode.multi, OpCode.check).text("/").number(-1), OpCode.getData, false)
                                .text("/")
                                .one(0),
                        -1,
                        true));
        later(
                "multi with flags 99",
                part(
                        multi(OpCode.multi, OpCode.create)
                                .text("/none/x")
                                .text("")
                                .openAcl()
                                .number(99),
                        -1,
                        true));
        later(
                "multi with a null path",
                part(multi(OpCode.multi, OpCode.check).number(-1).number(-1), -1, true));
        later(
                "multiRead with a null path",
                part(multi(OpCode.multiRead, OpCode.getData).number(-1).one(0), -1, true));
    }

    private void watches() {
        for (int mode : new int[] {-1, 2, 77}) {
            later(
                    "addWatch with mode " + mode,
                    request(OpCode.addWatch).text("/").number(mode));
        }
        for (int type : new int[] {-1, 0, 6, 77}) {
            later(
                    "checkWatches with type " + type,
                    request(OpCode.checkWatches).text("/").number(type));
            later(
                    "removeWatches with type " + type,
                    request(OpCode.removeWatches).text("/").number(type));
        }
        later(
                "setWatches with null lists",
                header(-8, OpCode.setWatches)
                        .longNumber(0)
                        .number(-1)
                        .number(-1)
                        .number(-1));
        later(
                "setWatches with a null path",
                header(-8, OpCode.setWatches)
                        .longNumber(0)
                        .number(1)
                        .number(-1)
                        .number(0)
                        .number(0));
        later(
                "setWatches2 with three lists",
                header(-8, OpCode.setWatches2).longNumber(0).number(0).number(0).number(0));
    }

    /// An auth packet up to its credentials.
    private static Bytes auth(String scheme) {
        return header(-4, OpCode.auth).number(0).text(scheme);
    }

    private void identities() {
        later("auth of an unknown scheme", auth("kerberized").text("me"));
        later("auth of the scheme super", auth("super").text("me:me"));
        later("auth of the scheme world", auth("world").text("anyone"));
        later(
                "auth of a null scheme",
                header(-4, OpCode.auth).number(0).number(-1).text("me"));
        later("auth without credentials", auth("digest").number(-1));
        later("auth with empty credentials", auth("digest").text(""));
        later("auth with a digest of no password", auth("digest").text("me"));
        later(
                "auth with an ordinary xid",
                request(OpCode.auth).number(0).text("digest").text("me:me"));
        later(
                "auth with another type",
                header(-4, OpCode.auth).number(99).text("digest").text("me:me"));
        later("sasl with a null token", request(OpCode.sasl).number(-1));
        later("sasl with a token", request(OpCode.sasl).text("token"));
    }

    private void oddButLegal() {
        for (int xid : new int[] {Integer.MIN_VALUE, -8, -1, 0, Integer.MAX_VALUE}) {
            later(
                    "getData with xid " + xid,
                    header(xid, OpCode.getData).text("/zookeeper").one(0));
        }
        later(
                "getData with bytes behind it",
                request(OpCode.getData).text("/zookeeper").one(0).repeated(9, 30));
        later("ping with an ordinary xid", request(OpCode.ping));
        later("ping with bytes behind it", header(-2, OpCode.ping).repeated(9, 30));
        later(
                "closeSession with bytes behind it",
                header(0, OpCode.closeSession).repeated(9, 30));
    }
}
