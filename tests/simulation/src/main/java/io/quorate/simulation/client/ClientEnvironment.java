package io.quorate.simulation.client;

import io.quorate.model.ServerId;
import io.quorate.simulation.history.Recorder;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.world.ClientNetwork;
import io.quorate.simulation.world.Scheduler;
import java.util.List;

/// The environment of simulated clients.
///
/// @param servers the servers that clients may connect to
/// @param extensions whether clients use the operations of ClickHouse Keeper
/// @param tickMillis the unit of session timeouts
/// @param largeBytes the average size of large znodes; 0 if all znodes are small
/// @param maxDepth the maximum tree depth that a ZooKeeper server survives; 0 if the ensemble has none
public record ClientEnvironment(
        ClientNetwork ports,
        Scheduler scheduler,
        List<ServerId> servers,
        int tickMillis,
        boolean extensions,
        Recorder recorder,
        Counters counters,
        int largeBytes,
        int maxDepth) {
    public ClientEnvironment(
            ClientNetwork ports,
            Scheduler scheduler,
            List<ServerId> servers,
            int tickMillis,
            boolean extensions,
            Recorder recorder,
            Counters counters) {
        this(ports, scheduler, servers, tickMillis, extensions, recorder, counters, 0, 0);
    }
}
