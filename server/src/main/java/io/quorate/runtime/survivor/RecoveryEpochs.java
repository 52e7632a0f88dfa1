package io.quorate.runtime.survivor;

import io.quorate.model.ServerId;

/// Chooses the epoch at which a recovered history begins. There is room for 20,000 recoveries below 2^31.
public final class RecoveryEpochs {
    /// Leaves room for the elections after the last recovery.
    public static final long MAX = 2_000_000_000;

    private static final long STEP = 100_000;
    private static final long STEP_PER_SERVER = 100;
    private static final long SERVER_IDS = 256;

    private RecoveryEpochs() {}

    /// An epoch at least 50,000 above `known`: the lost servers may have held elections, and restored backups, without
    /// this server. It depends on the server, so that two survivors that both recover do not use the same zxids.
    public static long above(long known, ServerId self) {
        return ((known + STEP / 2) / STEP + 1) * STEP + Math.floorMod(self.value(), SERVER_IDS) * STEP_PER_SERVER;
    }
}
