package io.quorate.acceptance.failover;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.time.Duration;
import java.util.List;

/// For tests of ensembles in which an election would do harm. Their servers must be processes.
public final class Patience {
    private Patience() {}

    public static void awaitFailedTrial(Member member) {
        awaitWarning(member, "could not connect to a new leader");
    }

    public static void awaitWarning(Member member, String text) {
        Eventually.holds(
                "the log has: " + text,
                () -> member.logLines().stream().anyMatch(line -> line.contains("WARN") && line.contains(text)));
    }

    public static void assertAPauseCausesNoElection(Ensemble ensemble) {
        Member leader = ensemble.leader();
        List<Member> followers = ensemble.followers();
        Eventually.Condition follow = () -> followers.stream().allMatch(member -> member.is(Mode.FOLLOWER));

        leader.freeze();
        Eventually.stays("the followers wait", Duration.ofMillis(1_500), follow);
        leader.thaw();

        Eventually.stays(
                "the roles stay",
                Duration.ofSeconds(3),
                () -> leader.is(Mode.LEADER) && ensemble.followers().equals(followers));
    }
}
