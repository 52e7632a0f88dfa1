package io.quorate.acceptance.differential;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Makes a script from a seed.
final class ScriptGenerator {
    private static final int SESSIONS = 3;
    private static final int MIN_STEPS = 15;
    private static final int MAX_STEPS = 45;
    private static final List<String> GARBAGE = List.of("ffffffff", "7fffffff", "00000000", "0000000400000001");

    private final ServerProfile profile;
    private final RandomGenerator random;
    private final ArgumentGenerator arguments;
    private final RequestGenerator requests;
    private final Corrupter distortion;

    private ScriptGenerator(long seed, ServerProfile profile) {
        this.profile = profile;
        random = new SplittableRandom(seed);
        arguments = new ArgumentGenerator(random, profile);
        requests = new RequestGenerator(random, arguments);
        distortion = new Corrupter(random, arguments);
    }

    static Script script(long seed, ServerProfile profile) {
        return new ScriptGenerator(seed, profile).compose(seed);
    }

    /// A multi frees quota and uses it again. Thousands of random scripts may never do that.
    static Script reuseOfQuota() {
        Stream<Request> all = Stream.of(
                create("/d", ""),
                create("/d/a", ""),
                create("/zookeeper/quota/d", ""),
                create("/zookeeper/quota/d/zookeeper_limits", "count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=2"),
                create("/zookeeper/quota/d/zookeeper_stats", "count=0,bytes=0"),
                new Request.Multi(OpCode.MULTI, List.of(new Request.Delete("/d/a", -1), create("/d/b", ""))));
        return new Script(0, all.map(request -> ask(0, request)).toList());
    }

    private static Request create(String path, String data) {
        return new Request.Create(OpCode.CREATE, path, data.getBytes(UTF_8), List.copyOf(Acl.OPEN), 0, 0);
    }

    private Script compose(long seed) {
        List<Step> steps = new ArrayList<>();
        if (!arguments.oneIn(10)) {
            for (String path : List.of("/d", "/d/a")) {
                steps.add(ask(0, create(path, "")));
            }
        }
        if (profile == ServerProfile.EXTENDED) {
            for (Request request : requests.quota(arguments.oneOf(List.of("/d", "/d", "/d/a")))) {
                steps.add(ask(0, request));
            }
        }
        if (arguments.oneIn(40)) {
            steps.addAll(secret());
        }
        for (int left = random.nextInt(MIN_STEPS, MAX_STEPS); left > 0; left--) {
            steps.add(step(random.nextInt(SESSIONS)));
        }
        return new Script(seed, List.copyOf(steps));
    }

    /// One session creates a private znode, and another restores watches on it. Random steps rarely do that.
    private List<Step> secret() {
        String path = "/d/b";
        List<Acl> own = List.of(new Acl(Acl.ALL, new Identity("auth", "")));
        List<String> paths = List.of(path);
        return List.of(
                ask(1, new Request.Auth(0, "digest", "alice:pw".getBytes(UTF_8))),
                ask(1, new Request.Create(OpCode.CREATE, path, new byte[0], own, 0, 0)),
                ask(0, new Request.SetWatches(OpCode.SET_WATCHES, 0, paths, paths, paths, List.of(), List.of())));
    }

    private static Step ask(int session, Request request) {
        return new Step.Send(session, List.of(Frame.of(request)));
    }

    private Step step(int session) {
        return switch (random.nextInt(100)) {
            case 0, 1 -> new Step.Disconnect(session);
            case 2, 3 -> new Step.Reconnect(session, arguments.oneOf(List.of(Handshake.values())));
            case 4, 5 -> ask(session, requests.setWatches());
            case 6 ->
                arguments.oneIn(8)
                        ? new Step.Expire(session, arguments.oneOf(List.of("/d/b", "/d/a/x")))
                        : ask(session, new Request.Bare(OpCode.CLOSE_SESSION));
            case 7 ->
                arguments.oneIn(3)
                        ? new Step.SendGarbage(session, arguments.oneOf(GARBAGE))
                        : new Step.Disconnect(session);
            default -> ask(session);
        };
    }

    /// These are not corrupted, as that could give an invalid TTL with another mode, or a malformed quota.
    private static boolean mustStayIntact(Request request) {
        return switch (request) {
            case Request.Create create ->
                create.op() == OpCode.CREATE_TTL || ArgumentGenerator.isAboutQuota(create.path());
            case Request.SetData set -> ArgumentGenerator.isAboutQuota(set.path());
            case Request.Multi multi -> multi.operations().stream().anyMatch(ScriptGenerator::mustStayIntact);
            case Request _ -> false;
        };
    }

    private static boolean overtakes(Frame frame) {
        return frame.request() instanceof Request.Unknown || frame.op() == OpCode.AUTH || frame.op() == OpCode.SASL;
    }

    private int burst() {
        return profile == ServerProfile.DEFAULT && arguments.oneIn(5) ? 1 + random.nextInt(6) : 1;
    }

    private Step ask(int session) {
        List<Frame> frames = new ArrayList<>();
        for (int left = burst(); left > 0; left--) {
            Frame frame = Frame.of(requests.any());
            frame = arguments.oneIn(40) && !mustStayIntact(frame.request()) ? distortion.of(frame) : frame;
            frames.add(frame);
            // ZooKeeper checks permissions against a new ACL only after its commit, so the next request would race
            // with it.
            if (frame.mayClose() || frame.op() == OpCode.SET_ACL) {
                break;
            }
        }
        // ZooKeeper answers these ahead of earlier requests, so they would race in a batch.
        if (overtakes(frames.getLast())) {
            return new Step.Send(session, List.of(frames.getLast()));
        }
        return new Step.Send(session, List.copyOf(frames));
    }
}
