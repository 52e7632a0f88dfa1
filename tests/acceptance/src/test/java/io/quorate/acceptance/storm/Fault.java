package io.quorate.acceptance.storm;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.EnsembleProxies;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;

/// A fault of an ensemble. Each starts on a healthy ensemble and leaves one that can recover by itself. During the
/// fault, clients make progress if there is a quorum.
enum Fault {
    THE_LEADER_IS_KILLED {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            killed(ensemble.leader(), clients);
        }
    },
    A_FOLLOWER_IS_KILLED {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            killed(ensemble.followers().getFirst(), clients);
        }
    },
    ALL_ARE_KILLED {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            ensemble.killAll();
            ensemble.members().forEach(Member::start);
        }
    },
    /// The others elect a new leader, and the old one wakes up still in its role.
    THE_LEADER_IS_FROZEN {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            Member leader = ensemble.leader();
            leader.freeze();
            Ensemble.leaderAmong(ensemble.allExcept(leader));
            clients.awaitProgress();
            leader.thaw();
        }
    },
    A_FOLLOWER_IS_FROZEN {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            Member follower = ensemble.followers().getLast();
            follower.freeze();
            // After this time the leader has closed the follower's connection.
            Eventually.stays(
                    "the follower stays frozen",
                    ensemble.syncLimit().multipliedBy(3).dividedBy(2),
                    () -> true);
            clients.awaitProgress();
            follower.thaw();
        }
    },
    /// Clients can still reach the old leader, and must not get stale replies.
    THE_LEADER_IS_CUT_OFF {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            Member leader = ensemble.leader();
            List<Member> others = ensemble.allExcept(leader);
            ensemble.proxies().partition(List.of(leader), others);
            Ensemble.leaderAmong(others);
            Eventually.holds("the old leader stops serving", () -> leader.mode().isEmpty());
            clients.awaitProgress();
        }
    },
    /// The leader receives messages, but its own are dropped.
    THE_LEADER_CANNOT_SEND {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            Member leader = ensemble.leader();
            List<Member> others = ensemble.allExcept(leader);
            others.forEach(other -> ensemble.proxies().stall(leader, other));
            Ensemble.leaderAmong(others);
            clients.awaitProgress();
        }
    },
    /// The leader's messages arrive, but those to it are dropped.
    THE_LEADER_CANNOT_RECEIVE {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            Member leader = ensemble.leader();
            List<Member> others = ensemble.allExcept(leader);
            others.forEach(other -> ensemble.proxies().stall(other, leader));
            Ensemble.leaderAmong(others);
            clients.awaitProgress();
        }
    },
    /// The leader is in the minority.
    THE_ENSEMBLE_IS_SPLIT {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            List<Member> members = ensemble.members();
            Member leader = ensemble.leader();
            List<Member> others = ensemble.allExcept(leader);
            int quorum = members.size() / 2 + 1;
            List<Member> more = others.subList(0, quorum);
            List<Member> fewer =
                    members.stream().filter(member -> !more.contains(member)).toList();
            ensemble.proxies().partition(fewer, more);
            Ensemble.leaderAmong(more);
            clients.awaitProgress();
        }
    },
    CONNECTIONS_BREAK_IN_THE_MIDDLE_OF_MESSAGES {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            EnsembleProxies proxies = ensemble.proxies();
            List<Member> members = ensemble.members();
            for (Member a : members) {
                proxies.toClients(a).resetMidMessage();
                members.stream().filter(b -> b.id() > a.id()).forEach(b -> proxies.resetMidMessage(a, b));
            }
            clients.awaitProgress();
        }
    },
    ALL_LINKS_ARE_SLOW {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            EnsembleProxies proxies = ensemble.proxies();
            List<Member> members = ensemble.members();
            for (Member a : members) {
                members.stream().filter(b -> b.id() > a.id()).forEach(b -> proxies.delay(a, b, Duration.ofMillis(30)));
            }
            clients.awaitProgress();
        }
    },
    CLIENTS_ARE_CUT_OFF_AND_COME_BACK {
        @Override
        void inject(Ensemble ensemble, StormClients clients) {
            Member leader = ensemble.leader();
            ensemble.proxies().toClients(leader).stall();
            clients.awaitProgress();
            ensemble.allExcept(leader)
                    .forEach(other -> ensemble.proxies().toClients(other).disconnect());
            ensemble.proxies().toClients(leader).heal();
            clients.awaitProgress();
        }
    };

    abstract void inject(Ensemble ensemble, StormClients clients);

    private static void killed(Member member, StormClients clients) {
        member.kill();
        clients.awaitProgress();
        member.start();
    }
}
