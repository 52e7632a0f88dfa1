package io.quorate.simulation.scenario;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.world.Interceptor;
import io.quorate.simulation.world.ServerView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// A scenario's rules for specific effects and events. The first matching rule decides.
final class Rules implements Interceptor {
    private record Rule(int server, Predicate<Object> moment, Decision verdict, boolean once) {}

    private record LeaderLink(ServerId leader, LinkId link) {}

    private static final Map<Class<?>, String> MODES =
            Map.of(PeerMessage.Diff.class, "diff", PeerMessage.Trunc.class, "trunc", PeerMessage.Snap.class, "snap");

    private final List<Rule> rules = new ArrayList<>();
    private final Map<LeaderLink, ServerId> learners = new HashMap<>();

    /// The mode of each server's last synchronization.
    private final Map<ServerId, String> syncModes = new TreeMap<>();

    void add(int server, Predicate<Object> moment, Decision verdict) {
        rules.add(new Rule(server, moment, verdict, false));
    }

    /// Adds a rule that is removed after its first match.
    void addOnce(int server, Predicate<Object> moment, Decision verdict) {
        rules.add(new Rule(server, moment, verdict, true));
    }

    void clear() {
        rules.clear();
    }

    /// `diff`, `trunc`, `snap` or `never`.
    String syncModeOf(ServerId server) {
        return syncModes.getOrDefault(server, "never");
    }

    @Override
    public Decision effect(ServerView server, Effect effect) {
        if (effect instanceof Effect.SendToPeer(LinkId link, PeerMessage message)) {
            ServerId learner = learners.get(new LeaderLink(server.id(), link));
            String mode = MODES.get(message.getClass());
            if (learner != null && mode != null) {
                syncModes.put(learner, mode);
            }
        }
        return decide(server, effect);
    }

    @Override
    public Decision event(ServerView server, Event event) {
        if (event instanceof Event.FromLearner(LinkId link, PeerMessage.LearnerInfo info)) {
            learners.put(new LeaderLink(server.id(), link), info.server());
        }
        return decide(server, event);
    }

    private Decision decide(ServerView server, Object what) {
        // Iterate over a copy, because a predicate may add rules.
        for (Rule rule : List.copyOf(rules)) {
            if (rule.server() == server.id().value() && rule.moment().test(what)) {
                if (rule.once()) {
                    rules.remove(rule);
                }
                return rule.verdict();
            }
        }
        return Decision.PASS;
    }
}
