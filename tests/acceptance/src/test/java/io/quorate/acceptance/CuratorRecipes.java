package io.quorate.acceptance;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.SharedEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/// The base of the tests of Curator's recipes, whose participants are connected to different servers.
@ExtendWith(SharedEnsemble.class)
abstract class CuratorRecipes {
    static final int TIMEOUT_SECONDS = 60;

    Participants participants;
    String root;

    @BeforeEach
    void connect(Ensemble ensemble) {
        participants = new Participants(ensemble);
        root = participants.root();
    }

    @AfterEach
    void closeClients() {
        participants.close();
    }

    CuratorFramework client(int participant) {
        return participants.client(participant);
    }
}
