package io.quorate.loops;

import io.quorate.auth.AuthSettings;
import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.operation.WriteContext;
import io.quorate.operation.WriteSettings;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.replica.CleanerSettings;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Effects;
import io.quorate.replica.Event;
import io.quorate.replica.MembershipSettings;
import io.quorate.replica.PeerLimits;
import io.quorate.replica.Recovered;
import io.quorate.replica.ServiceSettings;
import io.quorate.replica.Settings;
import io.quorate.replica.SnapshotLimits;
import io.quorate.replica.roles.Replica;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.Warmup;

/// The core's whole work for a request, from the event to the reply, on a standalone server with an instant disk.
/// Requests arrive in batches, as they do under load.
@Warmup(iterations = 5, time = 2)
@Measurement(iterations = 5, time = 2)
public class RequestLoop extends Microbenchmark {
    private static final ServerId SELF = new ServerId(1);
    private static final int CLIENTS = 50;
    private static final int ZNODES = 10_000;
    private static final int BATCH = 100;

    private final Effects effects = new Effects();
    private final Replica replica = new Replica(
            settings(),
            Configurations.of(EnsembleConfig.standalone(SELF)),
            new Recovered(Tree.initial(), List.of(), 0, 0, true),
            1);
    private long nowNanos = 1;
    private Zxid logged = Zxid.ZERO;
    private int requests;
    private int replies;

    private static Settings settings() {
        return new Settings(
                SELF,
                true,
                3000,
                10,
                5,
                PeerLimits.DEFAULT,
                6000,
                60_000,
                SnapshotLimits.txns(Integer.MAX_VALUE),
                500,
                WriteContext.DEFAULT_MAX_TXN_BYTES,
                ServiceSettings.DEFAULT,
                AuthSettings.DEFAULT,
                new WriteSettings(true, true),
                CleanerSettings.DEFAULT,
                MembershipSettings.DEFAULT,
                1);
    }

    @Setup
    public void begin() {
        replica.start(now(), effects);
        runEffects();
        for (int i = 1; i <= CLIENTS; i++) {
            ConnectRequest handshake =
                    new ConnectRequest(0, Zxid.ZERO, 60_000, SessionId.NONE, new byte[16], true, false);
            step(new Event.ClientHandshake(new ConnectionId(i), handshake, "127.0.0.1"));
        }
        runEffects();
        for (int i = 0; i < ZNODES; i++) {
            send(new Request.Create(OpCode.CREATE, path(i), new byte[100], List.copyOf(Acl.OPEN), 0, 0));
        }
        runEffects();
        if (replica.tree().znodeCount() < ZNODES) {
            throw new IllegalStateException("the tree is incomplete: " + replica.tree());
        }
    }

    private static String path(int number) {
        return "/znode-" + Math.floorMod(number * 7_919, ZNODES);
    }

    private Event.Tick now() {
        return new Event.Tick(nowNanos, TimeUnit.NANOSECONDS.toMillis(nowNanos));
    }

    private void send(Request request) {
        requests++;
        step(new Event.ClientRequest(new ConnectionId(1 + requests % CLIENTS), requests, request));
    }

    private void step(Event event) {
        replica.step(event, effects);
    }

    /// Executes effects until there are no more.
    private void runEffects() {
        List<Effect> all = effects.drain();
        while (!all.isEmpty()) {
            Zxid before = logged;
            for (Effect effect : all) {
                switch (effect) {
                    case Effect.Append(var txn) -> logged = txn.zxid();
                    case Effect.SaveEpochs(long accepted, long current) ->
                        step(new Event.EpochsSaved(accepted, current));
                    case Effect.SendToClient _ -> replies++;
                    default -> {
                        // The other effects do not matter here.
                    }
                }
            }
            if (logged.isAfter(before)) {
                step(new Event.LogFlushed(logged));
            }
            all = effects.drain();
        }
    }

    @Benchmark
    @OperationsPerInvocation(BATCH)
    public int getData() {
        nowNanos += 100_000;
        step(now());
        for (int i = 0; i < BATCH; i++) {
            send(new Request.Watchable(OpCode.GET_DATA, path(requests), false));
        }
        runEffects();
        return replies;
    }

    @Benchmark
    @OperationsPerInvocation(BATCH)
    public int setData() {
        nowNanos += 100_000;
        step(now());
        for (int i = 0; i < BATCH; i++) {
            send(new Request.SetData(path(requests), new byte[100], -1));
        }
        runEffects();
        return replies;
    }
}
