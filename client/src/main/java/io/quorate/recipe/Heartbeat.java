package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;

/// Sends a request every twelfth of the session timeout. It renews the leases, ends them on time, and notices a
/// silent server.
final class Heartbeat {
    private final Link link;
    private boolean started;
    private boolean awaitsEnd;
    private int inFlight;

    Heartbeat(Link link) {
        this.link = link;
    }

    void onConnected() {
        if (!started) {
            started = true;
            link.environment.schedule(link.clock.heartbeatNanos(), this::beat);
        }
        if (!link.holders.isEmpty()) {
            probe();
        }
    }

    private void beat() {
        if (link.closed) {
            return;
        }
        link.environment.schedule(link.clock.heartbeatNanos(), this::beat);
        endLeasesOnTime();
        if (!link.connected) {
            return;
        }
        if (inFlight == 0) {
            probe();
            link.holders.forEach(Contender::watchOwnZnodes);
            return;
        }
        link.silentHeartbeats++;
        if (link.isSilent()) {
            link.tellAll(Recipe::onContactChanged);
            if (!link.holders.isEmpty()) {
                // The client would notice the silence only when the lease is nearly over.
                link.environment.reconnect();
            }
        }
    }

    /// The end of the leases may have moved by a little when the timer fires, so it is then set again.
    private void endLeasesOnTime() {
        link.endOverdueLeases();
        long remainingNanos = link.clock.remainingNanos(link.now());
        if (!awaitsEnd && !link.holders.isEmpty() && remainingNanos < 2 * link.clock.heartbeatNanos()) {
            awaitsEnd = true;
            link.environment.schedule(remainingNanos, () -> {
                awaitsEnd = false;
                endLeasesOnTime();
            });
        }
    }

    private void probe() {
        Contender holder =
                link.holders.isEmpty() ? null : link.holders.iterator().next();
        long sentNanos = link.now();
        inFlight++;
        link.send(holder == null ? read() : Requests.emptyWrite(holder.znode()), reply -> {
            inFlight--;
            if (!reply.isTemporary()) {
                link.clock.onContact(sentNanos, link.now());
            }
            if (holder != null && reply.is(ErrorCode.NO_NODE)) {
                holder.lose(Contender.End.ZNODE_DELETED);
            }
        });
    }

    /// A follower that is cut off from its leader still answers reads, but no `sync`.
    private Request read() {
        return link.recipes.stream().anyMatch(Mirror.class::isInstance) ? Requests.sync("/") : Requests.exists("/");
    }
}
