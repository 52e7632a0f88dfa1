package io.quorate.acceptance.harness;

import io.quorate.harness.TcpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The faults that tests inject into an ensemble. Each has one server as its target. For damage in single files, see
/// {@link FileFault}.
///
/// `FREEZE` and a real `KILL` need a process, faults of the network need proxies, and those of the disk need a
/// {@link HangingDisk}.
public enum Fault {
    STOP("is stopped", Stops.TARGET, Effect.TARGET_FAILS),
    KILL("is killed", Stops.TARGET, Effect.TARGET_FAILS),
    LOST_DISK("is killed and loses its files", Stops.TARGET, Effect.TARGET_FAILS),
    NO_QUORUM("loses all peers", Stops.OTHERS, Effect.OUTAGE),
    POWER_FAILURE("is killed with all peers", Stops.ALL, Effect.OUTAGE),
    FREEZE("pauses", Stops.NONE, Effect.TARGET_FAILS),
    /// The target must be the leader.
    HANDOVER("is asked to hand over", Stops.NONE, Effect.TARGET_SERVES),
    /// Clients can still reach the target.
    PARTITION("is cut off", Stops.NONE, Effect.TARGET_FAILS),
    /// With three servers, this is a `PARTITION`.
    SPLIT("is cut off with a minority", Stops.NONE, Effect.TARGET_FAILS),
    CANNOT_SEND("cannot send", Stops.NONE, Effect.TARGET_FAILS),
    CANNOT_RECEIVE("cannot receive", Stops.NONE, Effect.TARGET_FAILS),
    /// The link to the peer with the lowest id. Both still reach the other servers.
    CUT_LINK("loses one link", Stops.NONE, Effect.TARGET_SERVES),
    /// The connections to its peers and those of all clients break in the middle of a message.
    RESETS("has its connections reset", Stops.NONE, Effect.TARGET_SERVES),
    SLOW_LINKS("has slow links", Stops.NONE, Effect.TARGET_SERVES),
    CLIENTS_CUT_OFF("is cut off from its clients", Stops.NONE, Effect.TARGET_SERVES),
    /// The target carries out requests whose replies do not arrive.
    LOST_REPLIES("cannot reply to its clients", Stops.NONE, Effect.TARGET_SERVES),
    HANGING_DISK("cannot flush", Stops.NONE, Effect.TARGET_FAILS),
    HANGING_DISK_AND_PARTITION("cannot flush and is cut off", Stops.NONE, Effect.TARGET_FAILS),
    SLOW_DISK("flushes slowly", Stops.NONE, Effect.TARGET_SERVES);

    private static final Duration LINK_DELAY = Duration.ofMillis(40);
    private static final long LINK_BYTES_PER_SECOND = 500_000;

    /// Which servers are down during a fault.
    public enum Stops {
        NONE,
        TARGET,
        OTHERS,
        ALL;

        /// Chooses among the running servers.
        public List<Member> select(Member target, Ensemble ensemble) {
            return switch (this) {
                case NONE -> List.of();
                case TARGET -> List.of(target);
                case OTHERS -> peers(target, ensemble);
                case ALL -> ensemble.running();
            };
        }
    }

    /// What a test can expect during a fault.
    public enum Effect {
        /// The ensemble can keep all its servers.
        TARGET_SERVES,
        /// The other servers must commit writes without the target.
        TARGET_FAILS,
        /// There is no quorum.
        OUTAGE
    }

    private interface Repair {
        void run() throws IOException;
    }

    private final String description;
    private final Stops stops;
    private final Effect effect;

    Fault(String description, Stops stops, Effect effect) {
        this.description = description;
        this.stops = stops;
        this.effect = effect;
    }

    /// Completes a sentence whose subject is the target.
    public String description() {
        return description;
    }

    public Stops stops() {
        return stops;
    }

    public Effect effect() {
        return effect;
    }

    /// Lets the fault last until `meanwhile` returns. Does not wait for the recovery.
    public void hit(Member target, Ensemble ensemble, Runnable meanwhile) {
        try {
            Repair repair = begin(target, ensemble);
            meanwhile.run();
            repair.run();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot inject " + this + " into " + target, e);
        }
    }

    /// Like {@link #hit}, but runs `meanwhile` only when another server has taken over.
    public void replace(Member leader, Ensemble ensemble, Runnable meanwhile) {
        hit(leader, ensemble, () -> {
            if (this != HANDOVER) {
                Ensemble.leaderAmong(ensemble.allExcept(leader));
            }
            meanwhile.run();
        });
    }

    private Repair begin(Member target, Ensemble ensemble) throws IOException {
        List<Member> peers = peers(target, ensemble);
        List<Member> stopped = stops.select(target, ensemble);
        Repair restart = () -> stopped.forEach(Member::start);
        return switch (this) {
            case STOP -> {
                target.stop();
                yield restart;
            }
            case KILL, NO_QUORUM, POWER_FAILURE -> {
                Ensemble.kill(stopped);
                yield restart;
            }
            case LOST_DISK -> {
                target.kill();
                Testbed.remove(target.versionTwo());
                yield restart;
            }
            case FREEZE -> {
                target.freeze();
                yield target::thaw;
            }
            case HANDOVER -> {
                Ensemble.handOverTo(peers.getFirst());
                yield () -> {};
            }
            case PARTITION -> onLinks(ensemble, links -> links.partition(List.of(target), peers));
            case SPLIT -> onLinks(ensemble, links -> split(links, target, peers));
            case CANNOT_SEND -> onLinks(ensemble, links -> peers.forEach(peer -> links.stall(target, peer)));
            case CANNOT_RECEIVE -> onLinks(ensemble, links -> peers.forEach(peer -> links.stall(peer, target)));
            case CUT_LINK -> onLinks(ensemble, links -> links.partition(List.of(target), peers.subList(0, 1)));
            case RESETS -> onLinks(ensemble, links -> reset(links, target, peers));
            case SLOW_LINKS -> onLinks(ensemble, links -> slowDown(links, target, peers));
            case CLIENTS_CUT_OFF -> onClients(ensemble, target, TcpProxy::stall);
            case LOST_REPLIES -> onClients(ensemble, target, proxy -> proxy.stall(TcpProxy.Direction.TO_CLIENT));
            case HANGING_DISK -> {
                target.disk().hang();
                yield target.disk()::resume;
            }
            case HANGING_DISK_AND_PARTITION -> {
                Repair disk = HANGING_DISK.begin(target, ensemble);
                Repair links = PARTITION.begin(target, ensemble);
                yield () -> {
                    disk.run();
                    links.run();
                };
            }
            case SLOW_DISK -> {
                target.disk().slowDown(300);
                yield target.disk()::resume;
            }
        };
    }

    private static List<Member> peers(Member target, Ensemble ensemble) {
        return ensemble.running().stream().filter(member -> member != target).toList();
    }

    private static Repair onLinks(Ensemble ensemble, Consumer<EnsembleProxies> fault) {
        fault.accept(ensemble.proxies());
        return ensemble.proxies()::heal;
    }

    private static Repair onClients(Ensemble ensemble, Member target, Consumer<TcpProxy> fault) {
        TcpProxy proxy = ensemble.proxies().toClients(target);
        fault.accept(proxy);
        return proxy::heal;
    }

    private static void split(EnsembleProxies links, Member target, List<Member> peers) {
        int majority = (peers.size() + 1) / 2 + 1;
        var minority = new ArrayList<>(peers.subList(majority, peers.size()));
        minority.add(target);
        links.partition(minority, peers.subList(0, majority));
    }

    private static void reset(EnsembleProxies links, Member target, List<Member> peers) {
        for (Member peer : peers) {
            links.resetMidMessage(target, peer);
            links.toClients(peer).resetMidMessage();
        }
        links.toClients(target).resetMidMessage();
    }

    private static void slowDown(EnsembleProxies links, Member target, List<Member> peers) {
        for (Member peer : peers) {
            links.delay(target, peer, LINK_DELAY);
            links.throttle(target, peer, LINK_BYTES_PER_SECOND);
        }
    }
}
