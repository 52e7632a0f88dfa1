package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.ALICE;
import static io.quorate.operation.InMemoryServer.LOCALHOST;
import static io.quorate.operation.InMemoryServer.createRequest;
import static io.quorate.operation.InMemoryServer.delete;
import static io.quorate.operation.InMemoryServer.grant;
import static io.quorate.operation.InMemoryServer.setData;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage.Notification;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how a client restores its watches after a reconnect.
class SetWatchesTest {
    private static final int CHILDREN = 1;
    private static final int DATA = 2;
    private static final Acl FOR_ALICE = grant(Acl.ALL, ALICE);

    private final InMemoryServer service = new InMemoryServer();

    // ---- one-shot watches

    private OperationResult setWatches(long seen, List<String> data, List<String> exist, List<String> child) {
        return service.read(new Request.SetWatches(OpCode.SET_WATCHES, seen, data, exist, child, List.of(), List.of()));
    }

    private static Notification missed(EventType type, String path) {
        return new Notification(type, path, new Zxid(-1));
    }

    @Test
    void unchangedZnodesAreWatchedAgain() {
        service.create("/a");
        OperationResult answer = setWatches(service.zxid().value(), List.of("/a"), List.of("/b"), List.of("/a"));

        assertThat(answer).isEqualTo(OperationResult.empty());
        assertThat(service.isWatching("/a", DATA)).isTrue();
        assertThat(service.isWatching("/b", DATA)).isTrue();
        assertThat(service.isWatching("/a", CHILDREN)).isTrue();
    }

    @Test
    void missedEventsFireInTheOrderOfTheLists() {
        service.create("/gone").create("/set").create("/parent").create("/parentGone");
        long seen = service.zxid().value();
        service.execute(delete("/gone"))
                .execute(setData("/set", -1))
                .execute(createRequest("/parent/c", 0))
                .execute(delete("/parentGone"));
        service.create("/new");
        OperationResult answer =
                setWatches(seen, List.of("/set", "/gone"), List.of("/new"), List.of("/parent", "/parentGone"));

        assertThat(answer.error()).isEqualTo(ErrorCode.OK);
        assertThat(answer.missedEvents())
                .containsExactly(
                        missed(EventType.DATA_CHANGED, "/set"),
                        missed(EventType.DELETED, "/gone"),
                        missed(EventType.CREATED, "/new"),
                        missed(EventType.CHILDREN_CHANGED, "/parent"),
                        missed(EventType.DELETED, "/parentGone"));
        assertThat(service.watches.count()).isZero();
    }

    @Test
    void aZnodeDeletedAndCreatedAgainLooksChangedToItsWatcher() {
        service.create("/a");
        long seen = service.zxid().value();
        service.execute(delete("/a")).create("/a");

        assertThat(setWatches(seen, List.of("/a"), List.of(), List.of()).missedEvents())
                .containsExactly(missed(EventType.DATA_CHANGED, "/a"));
    }

    @Test
    void missedEventsNeedReadPermission() {
        service.create("/a", FOR_ALICE);

        assertThat(setWatches(0, List.of("/a"), List.of("/a"), List.of("/a"))).isEqualTo(OperationResult.empty());
        service.as(LOCALHOST, ALICE);
        assertThat(setWatches(0, List.of("/a"), List.of("/a"), List.of("/a")).missedEvents())
                .hasSize(3);
        assertThat(service.watches.count()).isZero();
    }

    @Test
    void anEmptyPathAmongThemIsTheRoot() {
        OperationResult answer = setWatches(0, List.of("/zookeeper", ""), List.of(""), List.of());
        assertThat(answer.error()).isEqualTo(ErrorCode.OK);
        assertThat(answer.missedEvents()).containsExactly(new Notification(EventType.CREATED, "", Zxid.UNKNOWN));
        assertThat(service.watches.count()).isEqualTo(2);
    }

    // ---- persistent watches

    private List<Notification> reconnect(long seen, List<String> persistent, List<String> recursive) {
        OperationResult answer = service.read(new Request.SetWatches(
                OpCode.SET_WATCHES2, seen, List.of(), List.of(), List.of(), persistent, recursive));
        assertThat(answer.error()).isEqualTo(ErrorCode.OK);
        persistent.forEach(path -> assertThat(service.isWatching(path, 4)).isTrue());
        recursive.forEach(path -> assertThat(service.isWatching(path, 5)).isTrue());
        return answer.missedEvents();
    }

    @Test
    void persistentWatchesGetNoEventsOfThePast() {
        service.create("/a").create("/gone");
        long seen = service.zxid().value();
        service.execute(setData("/a", -1)).create("/a/c").execute(delete("/gone"));

        assertThat(reconnect(seen, List.of("/a", "/gone"), List.of("/", "/a", "/gone")))
                .isEmpty();
    }
}
