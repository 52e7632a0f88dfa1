package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.replica.Event;
import io.quorate.simulation.world.LinkEnd.SnapshotBreak;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Injects faults into a world. Skips and counts a fault that does not apply, such as killing a
/// server that is down.
public final class FaultInjector {
    private final World world;
    private final CrashInterceptor crashes;
    private final DataLoss data;
    private boolean faultsHaveEnded;

    /// Installs itself as the world's interceptor.
    public FaultInjector(World world) {
        this.world = world;
        crashes = new CrashInterceptor(world);
        data = new DataLoss(world);
        world.setInterceptor(crashes);
    }

    /// @param server 0 for the leader, or for the first server if there is no leader
    private Machine machine(int server) {
        return server == 0 ? world.leader() : world.machine(new ServerId(server));
    }

    /// The process that `fault` hits; null if the fault is skipped because the server is down.
    private @Nullable ServerProcess target(int server, String fault) {
        ServerProcess process = machine(server).process();
        if (process == null) {
            SkipReason.SERVER_DOWN.count(world, fault);
        }
        return process;
    }

    // ---- processes and machines

    /// @param server 0 for all servers
    public void start(int server) {
        if (server == 0) {
            startAll();
        } else {
            machine(server).start();
        }
    }

    public void startAll() {
        world.machines().forEach(Machine::start);
    }

    public void kill(int server) {
        if (target(server, "kill") != null) {
            world.count("fault: kill");
            machine(server).kill("killed");
        }
    }

    /// Kills a server that is still booting.
    public void abortStart(int server) {
        if (!machine(server).isUp()) {
            machine(server).kill("killed while starting");
        }
    }

    public void powerOff(int server) {
        world.count("fault: power");
        machine(server).powerOff("the power failed");
    }

    /// Cuts the power during the n-th disk operation from now. If the server is down, counts from its next
    /// start.
    public void powerOffInOperation(int server, int operation) {
        world.count("fault: power inside a disk operation");
        machine(server).powerOffInOperation(operation);
    }

    /// Kills the process during the n-th disk operation from now. If the server is down, counts from its next
    /// start.
    public void killInOperation(int server, int operation) {
        world.count("fault: kill inside a disk operation");
        machine(server).killInOperation(operation);
    }

    /// Crashes the server when it next reaches `point`.
    ///
    /// @param moment 0: right before; 1: right after; higher: a power failure during disk operation number
    ///     `moment` - 1 after the point
    public void crashAt(int server, CrashPoint point, int moment) {
        crashes.arm(machine(server).id(), point, moment);
    }

    /// Isolates the server from the others when it next reaches `point`.
    public void cutOffAt(int server, CrashPoint point) {
        crashes.arm(machine(server).id(), point, CrashInterceptor.CUT_OFF);
    }

    public void powerOffAll() {
        world.count("fault: power of all machines");
        world.machines().forEach(machine -> machine.powerOff("the power failed everywhere"));
    }

    /// Pauses the process, as a long garbage collection or a suspended virtual machine does.
    public void freeze(int server, long millis) {
        ServerProcess process = target(server, "freeze");
        if (process != null) {
            world.count("fault: freeze");
            process.freeze(TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    // ---- clocks

    public void jumpClock(int server, long millis) {
        world.count("fault: clock jumps");
        machine(server).clock().jump(millis);
    }

    public void driftClock(int server, long ppm) {
        world.count("fault: clock drifts");
        machine(server).clock().drift(ppm);
    }

    // ---- the network between servers

    /// Blocks traffic from one server to another. The opposite direction is not affected.
    public void cut(int from, int to) {
        world.count("fault: one-way partition");
        world.path(machine(from), machine(to)).cut();
    }

    /// Blocks traffic between the given servers and all others.
    public void partition(List<Integer> servers) {
        world.count("fault: partition");
        world.partition(servers.stream().map(this::machine).toList());
    }

    /// Ends all partitions and slowdowns of the network.
    public void heal() {
        world.count("heal");
        world.paths().forEach(NetworkPath::heal);
    }

    public void slowDown(int from, int to, int times) {
        world.count("fault: slow link");
        world.path(machine(from), machine(to)).slowDown(times);
    }

    /// Breaks the next two snapshot transfers halfway, lets the third resume, and breaks the fourth between its end
    /// and NEWLEADER. A fault at a random time would rarely hit these moments.
    public void breakNextSnapshots() {
        world.links()
                .breakSnapshots(SnapshotBreak.HALFWAY, SnapshotBreak.HALFWAY, SnapshotBreak.NONE, SnapshotBreak.AT_END);
    }

    /// Breaks the connections between two servers and drops the messages in flight.
    ///
    /// @param noticedBy 0 if both servers notice; otherwise the only server that notices, while the other sees
    ///     silence
    public void breakLinks(int one, int other, int noticedBy) {
        ServerProcess process = target(one, "broken link");
        if (process == null) {
            return;
        }
        if (machine(one) == machine(other)) {
            SkipReason.NO_LINK.count(world, "broken link");
            return;
        }
        world.count(noticedBy == 0 ? "fault: link broken" : "fault: link half open");
        world.elections().breakConnections(machine(one), machine(other));
        breakLinks(process, machine(other), noticedBy != other, noticedBy != one);
    }

    /// Delivers a notification that the network has held back.
    public void deliverLate(int server, Event.NotificationReceived notification) {
        ServerProcess process = target(server, "late notification");
        if (process != null) {
            process.post(notification);
        }
    }

    /// Breaks only the server's link to the leader, so that it can rejoin immediately. Both ends notice.
    public void breakLeaderLink(int server) {
        ServerProcess process = target(server, "broken link");
        if (process != null && machine(server) == world.leader()) {
            SkipReason.NO_LINK.count(world, "broken link");
        } else if (process != null) {
            world.count("fault: link to the leader broken");
            breakLinks(process, world.leader(), true, true);
        }
    }

    private static void breakLinks(ServerProcess process, Machine other, boolean notices, boolean otherNotices) {
        for (LinkEnd end : process.connections().links()) {
            LinkEnd far = end.far();
            if (far.owner().machine() == other) {
                end.breakOff();
                far.breakOff();
                if (notices) {
                    end.lost();
                }
                if (otherNotices) {
                    far.lost();
                }
            }
        }
    }

    // ---- the network to clients

    public void cutClient(int client, int server) {
        world.count("fault: client cut off");
        world.path("c" + client, "s" + server).cut();
        world.path("s" + server, "c" + client).cut();
    }

    public void breakClients(int server) {
        ServerProcess process = target(server, "broken client connections");
        if (process != null) {
            world.count("fault: client connections broken");
            process.connections().clients().forEach(ClientConnection::breakAndNotify);
        }
    }

    // ---- disks

    public void slowDisk(int server, int times) {
        world.count("fault: slow disk");
        machine(server).slowDisk(times);
    }

    /// Fails all disk operations from the n-th on, until {@link #repairDisk}.
    public void failDisk(int server, int operation) {
        world.count("fault: disk error");
        machine(server).failDisk(operation, Machine.NEVER);
    }

    /// Limits the free disk space, until {@link #repairDisk}.
    public void fillDisk(int server, long bytesLeft) {
        world.count("fault: disk full");
        machine(server).failDisk(Machine.NEVER, bytesLeft);
    }

    /// @param server 0 for all servers
    public void repairDisk(int server) {
        if (server == 0) {
            world.machines().forEach(Machine::repairDisk);
        } else {
            machine(server).repairDisk();
        }
    }

    /// Damage and empty disks.
    public DataLoss data() {
        return data;
    }

    // ---- operators

    /// Installs and starts a server on a spare machine.
    public void install(int server) {
        world.count("operator: server set up");
        machine(server).install();
        machine(server).start();
    }

    /// Asks a server for a handover. ZooKeeper has no such request.
    ///
    /// @param successor 0 lets the leader choose
    public void handOver(int server, int successor) {
        ServerProcess process = target(server, "handover");
        if (process != null && machine(server).isForeign()) {
            SkipReason.ZOOKEEPER.count(world, "handover");
        } else if (process != null) {
            world.count("operator: handover requested");
            process.post(new Event.HandOverRequested(successor == 0 ? null : new ServerId(successor)));
        }
    }

    /// Runs `quorate rejoin` for the server.
    public void requestRejoin(int server) {
        ServerProcess process = target(server, "rejoin");
        if (process != null && !machine(server).isForeign()) {
            world.count("operator: rejoin requested");
            process.post(new Event.RejoinRequested());
        }
    }

    /// Lets the server hand over, and ends its process after `millis`.
    public void stop(int server, long millis) {
        Machine machine = machine(server);
        ServerProcess process = machine.process();
        handOver(server, 0);
        world.scheduler().after(TimeUnit.MILLISECONDS.toNanos(millis), () -> {
            if (process == null || process.isStopped()) {
                SkipReason.SERVER_DOWN.count(world, "stop");
            } else if (faultsHaveEnded) {
                SkipReason.FAULTS_ENDED.count(world, "stop");
            } else {
                world.count("fault: stop");
                machine.kill("stopped");
            }
        });
    }

    /// Takes effect at the server's next start.
    public void setMemoryLimit(int server, long bytes) {
        machine(server).setMemoryLimit(bytes);
    }

    public void purge(int server, int retainedSnapshots) {
        ServerProcess process = target(server, "purge");
        if (process != null) {
            process.storageThreads().purge(retainedSnapshots);
        }
    }

    /// Ends all network, disk and clock faults, resumes paused servers and starts stopped ones.
    public void endAllFaults() {
        faultsHaveEnded = true;
        heal();
        crashes.disarm();
        world.links().breakSnapshots();
        world.machines().forEach(Machine::endAllFaults);
        replaceDisks();
    }

    /// Starts all stopped servers. A server whose disk is unusable, and which cannot heal, gets an empty one.
    public void replaceDisks() {
        installMembers();
        for (Machine machine : world.machines()) {
            if (machine.isAtWrongAddress()) {
                world.count("operator: restart at a new address");
                machine.killForNewAddress();
            }
            data.replaceDisk((int) machine.id().value());
            machine.start();
        }
    }

    /// Installs a server on every machine that a configuration lists.
    private void installMembers() {
        for (Machine named : world.machines()) {
            boolean wanted = world.operatorView().newest().member(named.id()) != null
                    || world.machines().stream()
                            .anyMatch(machine ->
                                    machine.isUp() && machine.configurations().member(named.id()) != null);
            if (wanted) {
                named.install();
            }
        }
    }

    public void slowCpu(int server, int eventMicros) {
        ServerProcess process = target(server, "slow CPU");
        if (process != null) {
            process.setEventNanos(TimeUnit.MICROSECONDS.toNanos(eventMicros));
        }
    }
}
