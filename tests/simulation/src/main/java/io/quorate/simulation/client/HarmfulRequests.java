package io.quorate.simulation.client;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// Generates requests that would crash a ZooKeeper server, or almost would: deep chains of znodes, created one
/// by one or in a multi, and quota limits without a subtree.
///
/// @param maxDepth the maximum tree depth that a ZooKeeper server survives
record HarmfulRequests(int maxDepth) {
    private static final String LINK = "/deep";
    private static final List<String> LIMITS_WITHOUT_SUBTREE = List.of(
            "/zookeeper/zookeeper_limits", "/zookeeper/quota/zookeeper_limits", "/zookeeper/quota/ /zookeeper_limits");

    Request any(RandomGenerator random) {
        String top = Paths.any(random);
        int above = (int) top.chars().filter(c -> c == '/').count();
        int maxLinks = maxDepth + 1 - above;
        return switch (random.nextInt(8)) {
            case 0, 1 -> create(top + LINK.repeat(1 + random.nextInt(maxLinks)));
            case 2, 3 -> chain(top, random.nextInt(maxLinks), maxLinks);
            case 4 -> chain(top, 0, 1 + random.nextInt(maxLinks));
            case 5, 6 -> new Request.Delete(top + LINK.repeat(1 + random.nextInt(maxLinks)), -1);
            default -> {
                String limits = LIMITS_WITHOUT_SUBTREE.get(random.nextInt(LIMITS_WITHOUT_SUBTREE.size()));
                yield random.nextBoolean() ? create(limits) : new Request.Delete(limits, -1);
            }
        };
    }

    /// A multi that creates levels `from` + 1 to `to` below `top`.
    private static Request chain(String top, int from, int to) {
        List<Request> operations = new ArrayList<>();
        for (int length = from + 1; length <= to; length++) {
            operations.add(create(top + LINK.repeat(length)));
        }
        return new Request.Multi(OpCode.MULTI, List.copyOf(operations));
    }

    private static Request create(String path) {
        return new Request.Create(OpCode.CREATE, path, new byte[0], List.copyOf(Acl.OPEN), 0, 0);
    }
}
