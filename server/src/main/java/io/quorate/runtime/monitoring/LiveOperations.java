package io.quorate.runtime.monitoring;

import io.quorate.admin.AdminOperations;
import io.quorate.model.SessionId;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.transport.clients.ClientListener;
import io.quorate.transport.quorum.QuorumPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// The admin operations of a running server. Any thread may call them.
record LiveOperations(LiveServerStats stats) implements AdminOperations {

    @Override
    public void resetTotals() {
        stats.measurements().reset();
        stats.learnerTimes().reset();
        stats.withClients(ClientListener::resetTotals);
    }

    @Override
    public void resetLatency() {
        stats.withClients(listener -> listener.counters().resetLatency());
    }

    @Override
    public void resetMaxLatency() {
        stats.withClients(listener -> listener.counters().resetMaxLatency());
    }

    @Override
    public void resetPackets() {
        stats.withClients(listener -> listener.counters().resetPackets());
    }

    @Override
    public void resetAuthFailures() {
        stats.withClients(listener -> listener.counters().resetAuthFailures());
    }

    @Override
    public void resetHandshakesWithoutCertificate() {
        stats.withClients(listener -> listener.counters().resetHandshakesWithoutCertificate());
    }

    @Override
    public void resetProposalSizes() {
        stats.resetProposalSizes();
    }

    @Override
    public void set(String key, Number value) {
        stats.liveConfig().set(key, value);
    }

    @Override
    public void terminateLink(LinkId link) {
        QuorumPort port = stats.quorumPort();
        if (port != null) {
            port.terminate(link);
        }
    }

    @Override
    public void resetConnections() {
        stats.withClients(ClientListener::resetConnections);
    }

    @Override
    public void terminateSession(SessionId session) {
        stats.post(new Event.SessionTerminated(session));
    }

    @Override
    public void terminateConnection(InetSocketAddress remote) {
        stats.withClients(listener -> listener.disconnect(remote));
    }

    @Override
    public void resetConnection(InetSocketAddress remote) {
        stats.withClients(listener -> listener.resetConnection(remote));
    }

    @Override
    public void resetObservers() {
        QuorumPort port = stats.quorumPort();
        if (port != null) {
            stats.status().learners().observing().keySet().forEach(port::resetTraffic);
        }
    }

    @Override
    public int shedConnections(int percentage) {
        ClientListener listener = stats.clientListener();
        return listener == null ? 0 : listener.shed(percentage);
    }

    @Override
    public @Nullable String rejoin(String argument, InetAddress from) {
        BiFunction<String, InetAddress, String> answers = stats.rejoinWord();
        return answers == null ? null : answers.apply(argument, from);
    }
}
