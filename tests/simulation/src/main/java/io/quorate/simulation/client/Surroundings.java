package io.quorate.simulation.client;

import io.quorate.model.ServerId;
import io.quorate.simulation.history.Recorder;
import io.quorate.simulation.report.Tally;
import io.quorate.simulation.world.ClientPorts;
import io.quorate.simulation.world.Timeline;
import java.util.List;

/// The environment of simulated clients.
///
/// @param servers the servers that clients may connect to
/// @param extensions whether clients use the operations of ClickHouse Keeper
/// @param tickMillis the unit of session timeouts
/// @param largeBytes the average size of large znodes; 0 if all znodes are small
/// @param levels the maximum tree depth that a ZooKeeper server survives; 0 if the ensemble has none
public record Surroundings(
        ClientPorts ports,
        Timeline timeline,
        List<ServerId> servers,
        int tickMillis,
        boolean extensions,
        Recorder recorder,
        Tally tally,
        int largeBytes,
        int levels) {
    public Surroundings(
            ClientPorts ports,
            Timeline timeline,
            List<ServerId> servers,
            int tickMillis,
            boolean extensions,
            Recorder recorder,
            Tally tally) {
        this(ports, timeline, servers, tickMillis, extensions, recorder, tally, 0, 0);
    }
}
