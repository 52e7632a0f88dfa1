package io.quorate.simulation.client;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.util.List;
import java.util.random.RandomGenerator;

/// Writes that fill a tree up to its memory limit, and sometimes make room again.
final class GrowthRequests {
    private static final int PATHS = 80;
    private static final int MAX_BYTES = 32_000;
    private static final int EPHEMERAL = 1;

    private GrowthRequests() {}

    static Request next(RandomGenerator random) {
        return random.nextInt(6) == 0
                ? new Request.Multi(OpCode.MULTI, List.of(single(random), single(random)))
                : single(random);
    }

    private static Request single(RandomGenerator random) {
        String path = "/grown-" + random.nextInt(PATHS);
        int what = random.nextInt(10);
        if (what == 0) {
            return new Request.Delete(path, -1);
        }
        byte[] data = new byte[random.nextInt(random.nextInt(4) == 0 ? MAX_BYTES / 32 : MAX_BYTES)];
        random.nextBytes(data);
        return what < 4
                ? new Request.SetData(path, data, -1)
                : new Request.Create(OpCode.CREATE, path, data, List.copyOf(Acl.OPEN), what < 7 ? EPHEMERAL : 0, 0);
    }
}
