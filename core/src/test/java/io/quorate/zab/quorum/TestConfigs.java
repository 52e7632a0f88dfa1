package io.quorate.zab.quorum;

import io.quorate.model.ServerId;
import java.util.SortedMap;
import java.util.TreeMap;

/// Ensemble configurations for tests. The ports of a server are derived from its id.
public final class TestConfigs {
    private TestConfigs() {}

    public static EnsembleConfig participants(int size) {
        return participants(1, size);
    }

    public static EnsembleConfig participants(int firstId, int size) {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        for (int id = firstId; id < firstId + size; id++) {
            members.put(new ServerId(id), member(id, Member.Role.PARTICIPANT));
        }
        return new EnsembleConfig(members, 0);
    }

    /// The observers have the highest ids.
    public static EnsembleConfig withObservers(int voters, int observers) {
        EnsembleConfig config = participants(voters);
        for (int id = voters + 1; id <= voters + observers; id++) {
            config = with(config, id, Member.Role.OBSERVER);
        }
        return config;
    }

    /// Adds a server or changes its role. The result has version 0.
    public static EnsembleConfig with(EnsembleConfig config, long id, Member.Role role) {
        SortedMap<ServerId, Member> members = new TreeMap<>(config.members());
        members.put(new ServerId(id), member(id, role));
        return new EnsembleConfig(members, 0);
    }

    public static String serverLine(long id, Member.Role role) {
        return "server." + id + "=" + member(id, role).specification();
    }

    private static Member member(long id, Member.Role role) {
        return new Member(
                new ServerId(id), "127.0.0.1", (int) (2880 + id), (int) (3880 + id), role, "127.0.0.1:" + (2180 + id));
    }
}
