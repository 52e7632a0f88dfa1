package io.quorate.acceptance.protocol;

import static io.quorate.acceptance.protocol.Operations.creation;
import static io.quorate.acceptance.protocol.ServerPair.asking;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.load.Parallel;
import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.jspecify.annotations.Nullable;

/// Provokes each error code that ZooKeeper's client knows.
final class Errors {
    private static final Acl OTHER_USER = new Acl(Acl.ALL, new Identity("digest", "nobody:hash"));

    private Errors() {}

    /// @param enforcingAuth servers that require authentication
    static List<Row> rows(ServerPair pair, ServerPair enforcingAuth, EnsembleRows left) throws Exception {
        return Parallel.map(List.of(Code.values()), code -> {
            ServerPair.Trial trial = trial(code);
            ServerPair servers = switch (code) {
                case SESSIONCLOSEDREQUIRESASLAUTH -> enforcingAuth;
                case NOTREADONLY -> left.survivors();
                default -> pair;
            };
            if (trial != null) {
                return servers.row(code.name(), code.intValue(), trial);
            }
            return code == Code.EPHEMERALONLOCALSESSION ? left.onLocalSession() : untried(code);
        });
    }

    /// The error of the last operation of a multi whose first operation fails.
    private static String errorAfterFailedOperation(Member server) throws Exception {
        try (StockClient client = StockClient.connect(server)) {
            List<OpResult> results = client.zk().multi(List.of(Op.check("/none", 0), Op.check("/", -1)));
            return "done: " + results;
        } catch (KeeperException e) {
            return RawClient.error(((OpResult.ErrorResult) e.getResults().getLast()).getErr());
        }
    }

    /// Says whether Quorate defines the code.
    private static Row untried(Code code) {
        boolean defined = Stream.of(ErrorCode.values()).anyMatch(ours -> ours.code() == code.intValue());
        String cell = Row.NOT_TRIED + (defined ? ", but Quorate defines the code" : "");
        return new Row(code.name(), String.valueOf(code.intValue()), Row.NOT_TRIED, cell);
    }

    private static ServerPair.@Nullable Trial trial(Code code) {
        String path = "/error-" + code;
        return switch (code) {
            case OK, SESSIONCLOSEDREQUIRESASLAUTH -> asking(new Request.Watchable(OpCode.EXISTS, "/", false));
            case NODEEXISTS -> asking(creation(path), creation(path));
            case NONODE -> asking(new Request.Delete(path, -1));
            case BADVERSION -> asking(creation(path), new Request.SetData(path, null, 7));
            case NOTEMPTY -> asking(creation(path), creation(path + "/c"), new Request.Delete(path, -1));
            case INVALIDACL -> asking(creation(path), new Request.SetAcl(path, List.of(), -1));
            case NOAUTH ->
                asking(
                        new Request.Create(OpCode.CREATE, path, null, List.of(OTHER_USER), 0, 0),
                        new Request.Watchable(OpCode.GET_DATA, path, false));
            case NOCHILDRENFOREPHEMERALS ->
                asking(
                        new Request.Create(OpCode.CREATE, path, null, List.copyOf(Acl.OPEN), 1, 0),
                        creation(path + "/c"));
            case BADARGUMENTS -> asking(creation("no path"));
            case MARSHALLINGERROR -> asking(new Request.Delete(null, -1));
            case UNIMPLEMENTED -> asking(new Request.Unknown(77));
            case AUTHFAILED -> asking(new Request.Auth(0, "nothing", "x".getBytes(UTF_8)));
            case NOWATCHER -> asking(creation(path), new Request.WatchSelection(OpCode.CHECK_WATCHES, path, 3));
            case RECONFIGDISABLED -> asking(new Request.Reconfig("server.9=127.0.0.1:1:2;3", null, null, -1));
            case QUOTAEXCEEDED -> exceedQuota(path);
            case RUNTIMEINCONSISTENCY -> Errors::errorAfterFailedOperation;
            case NOTREADONLY -> EnsembleRows::writes;
            default -> null;
        };
    }

    /// Sets a hard quota of one znode on `path`, and exceeds it.
    private static ServerPair.Trial exceedQuota(String path) {
        String quota = "/zookeeper/quota" + path;
        return asking(
                creation(path),
                creation(quota),
                creation(quota + "/zookeeper_limits", "count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=1"),
                creation(quota + "/zookeeper_stats", "count=1,bytes=0"),
                creation(path + "/more"));
    }
}
