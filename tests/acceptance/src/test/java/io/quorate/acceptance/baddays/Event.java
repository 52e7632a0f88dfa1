package io.quorate.acceptance.baddays;

import io.quorate.acceptance.harness.Member;
import java.time.Duration;

/// What happens to the leader, or to all links between the servers. Only the pause and the outages end.
enum Event {
    PAUSE,
    STOP,
    KILL,
    CANNOT_SEND,
    CANNOT_RECEIVE,
    OUTAGE_2S,
    OUTAGE_5S;

    /// Returns when the event is over or, if it does not end, when it is in effect.
    void hit(Site site, Member leader) throws InterruptedException {
        switch (this) {
            case PAUSE -> site.pauses.pause(leader.process(), Duration.ofMillis(1500));
            case STOP -> leader.stop();
            case KILL -> leader.kill();
            case CANNOT_SEND -> site.network.firewall().dropFrom(leader);
            case CANNOT_RECEIVE -> site.network.firewall().dropTo(leader);
            case OUTAGE_2S -> outage(site, Duration.ofSeconds(2));
            case OUTAGE_5S -> outage(site, Duration.ofSeconds(5));
        }
    }

    boolean endsLeader() {
        return this == STOP || this == KILL;
    }

    private static void outage(Site site, Duration length) throws InterruptedException {
        site.network.firewall().dropAllFor(length);
        Thread.sleep(length);
    }
}
