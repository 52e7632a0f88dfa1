package io.quorate.toolkit;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.SessionMove;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.shell.format.DataText;
import java.nio.charset.StandardCharsets;
import java.text.DateFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A txn as one line of text, with the output of Apache's tool. It writes some fields in the text form of jute: a
/// string after an apostrophe, a record in `s{}`, a list in `v{}`.
final class TxnText {
    /// In front of the body of a txn.
    private static final int HEADER_BYTES = 32;

    private static final Pattern ESCAPED = Pattern.compile("[\\x00\n\r,}%]");

    private TxnText() {}

    static String line(LoggedTxn logged) {
        TxnHeader header = logged.header();
        return "%s session 0x%s cxid 0x%s zxid 0x%s %s %s"
                .formatted(
                        DateFormat.getDateTimeInstance(DateFormat.SHORT, DateFormat.LONG)
                                .format(header.timeMillis()),
                        Long.toHexString(header.session().value()),
                        Long.toHexString(header.cxid()),
                        Long.toHexString(header.zxid().value()),
                        word(logged.txn().type()),
                        details(header, logged.txn()));
    }

    /// The same for people. It explains the error txn of a moved session, which is no failed request.
    static String explainedLine(LoggedTxn logged) {
        return line(logged) + (SessionMove.isLoggedBy(logged) ? " (no failure: the client has reconnected)" : "");
    }

    private static String details(TxnHeader header, Txn txn) {
        return switch (txn) {
            case Txn.Create create -> create(create);
            case Txn.SetData(var ignored, String path, byte[] data, int version) ->
                path + "," + DataText.text(data) + "," + version;
            case Txn.Delete(var ignored, String path) -> jute(path);
            case Txn.SetAcl(String path, List<Acl> acl, int version) ->
                jute(path) + ",v{"
                        + acl.stream().map(entry -> "s{" + jute(entry) + "}").collect(Collectors.joining(",")) + "},"
                        + version;
            case Txn.Check(String path, int version) -> jute(path) + "," + version;
            case Txn.CreateSession(int timeoutMillis) -> Integer.toString(timeoutMillis);
            case Txn.CloseSession(List<String> ephemerals) ->
                ephemerals == null
                        ? ""
                        : "v{" + ephemerals.stream().map(TxnText::jute).collect(Collectors.joining(",")) + "}";
            case Txn.Failed failed -> Integer.toString(failed.error().code());
            case Txn.Multi(List<Txn> txns) ->
                txns.stream()
                        .map(member -> word(member.type()) + ":" + body(header, member))
                        .collect(Collectors.joining(";"));
        };
    }

    private static String create(Txn.Create create) {
        String acl = create.acl().stream().map(entry -> jute(entry) + "\n").collect(Collectors.joining(", ", "[", "]"));
        String beginning = create.path() + "," + DataText.text(create.data()) + "," + acl;
        return switch (create.type()) {
            case CREATE_CONTAINER -> beginning + "," + create.parentCversion();
            case CREATE_TTL -> beginning + "," + create.parentCversion() + "," + create.ttlMillis();
            default -> beginning + "," + create.ephemeral() + "," + create.parentCversion();
        };
    }

    /// The bytes in the log, as text.
    private static String body(TxnHeader header, Txn member) {
        byte[] encoded = TxnCodec.encode(header, member, null);
        return new String(encoded, HEADER_BYTES, encoded.length - HEADER_BYTES, StandardCharsets.UTF_8);
    }

    private static String jute(Acl entry) {
        return entry.permissions() + ",s{" + jute(entry.identity().scheme()) + ","
                + jute(entry.identity().id()) + "}";
    }

    private static String jute(String text) {
        return "'"
                + ESCAPED.matcher(text)
                        .replaceAll(
                                found -> "%%%02X".formatted((int) found.group().charAt(0)));
    }

    static String word(OpCode op) {
        return switch (op) {
            case CREATE, CREATE2, DELETE, CHECK, MULTI, RECONFIG, ERROR ->
                op.name().toLowerCase(Locale.ROOT);
            case CREATE_CONTAINER -> "createContainer";
            case CREATE_TTL -> "createTTL";
            case DELETE_CONTAINER -> "deleteContainer";
            case SET_DATA -> "setData";
            case SET_ACL -> "setACL";
            case CREATE_SESSION -> "createSession";
            case CLOSE_SESSION -> "closeSession";
            default -> "unknown " + op.code();
        };
    }
}
