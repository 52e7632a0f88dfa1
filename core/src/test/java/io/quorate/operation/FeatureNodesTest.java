package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.createIfNotExistsRequest;
import static io.quorate.operation.InMemoryServer.createRequest;
import static io.quorate.operation.InMemoryServer.delete;
import static io.quorate.operation.InMemoryServer.pathOnly;
import static io.quorate.operation.InMemoryServer.setData;
import static io.quorate.operation.InMemoryServer.watching;
import static io.quorate.protocol.client.Requests.multi;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the virtual znodes below `/keeper`, from which clients learn the supported operations.
class FeatureNodesTest {
    private static final String FLAGS = "/keeper/feature_flags";

    private final InMemoryServer service = new InMemoryServer();

    @BeforeEach
    void extensionsAreEnabled() {
        service.features = FeatureNodes.of(true, true, ReadSettings.USUAL_REQUEST_BYTES);
        service.settings = new WriteSettings(false, false, true);
    }

    private ErrorCode readError(OpCode op, String path) {
        return service.read(watching(op, path)).error();
    }

    private byte[] data(String path) {
        byte[] data =
                ((Response.Data) service.read(watching(OpCode.GET_DATA, path)).response()).data();
        return data == null ? new byte[0] : data;
    }

    private BitSet flags() {
        BitSet flags = new BitSet();
        byte[] bytes = data(FLAGS);
        for (int n = 0; n < bytes.length * 8; n++) {
            flags.set(n, (bytes[n / 8] >> (7 - n % 8) & 1) == 1);
        }
        return flags;
    }

    @Test
    void theFlagsListAllFeatures() {
        assertThat(flags().stream()).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14);
        assertThat(data("/keeper/max_request_size")).isEqualTo("1048575".getBytes(US_ASCII));
        assertThat(data("/keeper/api_version")).isEqualTo("2".getBytes(US_ASCII));
    }

    @Test
    void underALeaderWithoutExtensionsOnlyReadsAreOffered() {
        service.features = FeatureNodes.of(false, true, 1024);
        assertThat(flags().stream()).containsExactly(0, 1, 5, 7, 8, 10, 11, 12, 13, 14);
    }

    @Test
    void ttlIsAdvertisedOnlyIfEnabled() {
        service.features = FeatureNodes.of(true, false, 1024);
        assertThat(flags().stream()).contains(11, 13, 14).doesNotContain(12);
        assertThat(data("/keeper/max_request_size")).isEqualTo("1024".getBytes(US_ASCII));
    }

    @Test
    void withoutExtensionsThereAreNoFeatureNodes() {
        service.features = FeatureNodes.NONE;
        assertThat(readError(OpCode.GET_DATA, FLAGS)).isEqualTo(ErrorCode.NO_NODE);
        assertThat(readError(OpCode.EXISTS, "/keeper")).isEqualTo(ErrorCode.NO_NODE);
        service.settings = WriteSettings.DEFAULT;
        service.assertWrite(createRequest("/keeper", 0), ErrorCode.OK);
    }

    @Test
    void everyReadShowsThem() {
        service.assertRead(
                watching(OpCode.GET_CHILDREN, "/keeper"),
                new Response.Names(List.of("api_version", "feature_flags", "max_request_size")));
        Response.StatOnly stat = (Response.StatOnly)
                service.read(watching(OpCode.EXISTS, "/keeper")).response();
        assertThat(stat.stat().numChildren()).isEqualTo(3);
        assertThat(stat.stat().cversion()).isEqualTo(3);
        Response.AclAndStat acl = (Response.AclAndStat)
                service.read(pathOnly(OpCode.GET_ACL, FLAGS)).response();
        assertThat(acl.acl()).isEqualTo(Acl.READ_ONLY);
        service.assertRead(pathOnly(OpCode.GET_ALL_CHILDREN_NUMBER, "/keeper"), new Response.Count(3));
        assertThat(readError(OpCode.GET_DATA, "/keeper/other")).isEqualTo(ErrorCode.NO_NODE);
        assertThat(readError(OpCode.GET_DATA, "/keeperx")).isEqualTo(ErrorCode.NO_NODE);
    }

    @Test
    void theRootDoesNotListThem() {
        service.assertRead(watching(OpCode.GET_CHILDREN, "/"), new Response.Names(List.of("zookeeper")));
        service.assertRead(
                new Request.ListRecursive("/", 100),
                new Response.Names(List.of("/zookeeper", "/zookeeper/config", "/zookeeper/quota")));
    }

    @Test
    void aWatchOnThemSurvivesAReconnect() {
        Request again = new Request.SetWatches(
                OpCode.SET_WATCHES, 5, List.of(FLAGS), List.of(), List.of("/keeper"), List.of(), List.of());
        assertThat(service.read(again).missedEvents()).isEmpty();
        assertThat(service.watches.count()).isEqualTo(2);
    }

    @Test
    void writesToThemAreRejected() {
        for (Request request : List.of(
                createRequest("/keeper", 0),
                createRequest("/keeper/x", 0),
                createRequest("/keeper/x", 2),
                createIfNotExistsRequest("/keeper", 0),
                delete(FLAGS),
                setData(FLAGS, -1),
                new Request.SetAcl("/keeper", List.copyOf(Acl.OPEN), -1),
                new Request.TryRemove(FLAGS, -1),
                new Request.RemoveRecursive("/keeper", -1))) {
            assertThat(service.errorOf(request)).as(request.toString()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        }
        Response.Multi failed = (Response.Multi)
                service.write(multi(new Request.CheckNotExists(FLAGS, -1))).response();
        assertThat(failed.results()).containsExactly(Response.Result.failed(ErrorCode.BAD_ARGUMENTS));
    }

    @Test
    void similarNamesCanBeCreated() {
        service.assertWrite(createRequest("/keepers", 0), ErrorCode.OK);
        assertThat(InMemoryServer.path(service.write(createRequest("/keeper", 2))))
                .isEqualTo("/keeper0000000001");
    }

    /// A real `/keeper` may have been created before extensions were enabled, or under a leader without them.
    @Test
    void aRealKeeperZnodeHidesThemAndIsWritable() {
        service.settings = WriteSettings.DEFAULT;
        service.create("/keeper").create("/keeper/mine");
        service.settings = new WriteSettings(false, false, true);

        service.assertRead(watching(OpCode.GET_CHILDREN, "/keeper"), new Response.Names(List.of("mine")));
        assertThat(readError(OpCode.GET_DATA, FLAGS)).isEqualTo(ErrorCode.NO_NODE);
        service.assertWrite(createRequest("/keeper/more", 0), ErrorCode.OK);
        service.assertWrite(new Request.RemoveRecursive("/keeper", -1), ErrorCode.OK);
        assertThat(readError(OpCode.GET_DATA, FLAGS)).isEqualTo(ErrorCode.OK);
    }
}
