package io.quorate.transport.clients;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/// A client port, plain or TLS. Moving or closing it does not affect existing connections.
public final class ListeningPort {
    private final Function<InetSocketAddress, Channel> binding;
    private final List<Channel> channels = new CopyOnWriteArrayList<>();

    /// @param binding binds an address and returns the listening channel
    ListeningPort(Function<InetSocketAddress, Channel> binding) {
        this.binding = binding;
    }

    /// Listens on one more address and returns the bound port, which is useful if the address has port 0.
    ///
    /// @throws io.quorate.transport.PortUnavailableException if the port cannot be bound
    public int open(InetSocketAddress address) {
        Channel channel = binding.apply(address);
        channels.add(channel);
        return port(channel);
    }

    /// Listens on `address` instead of the current addresses, and returns the bound port.
    ///
    /// @throws io.quorate.transport.PortUnavailableException if the port cannot be bound
    public synchronized int moveTo(InetSocketAddress address) {
        List<Channel> former = List.copyOf(channels);
        // If the port number stays, the old socket must close first. Otherwise the new one opens first, without
        // a gap.
        if (former.stream().anyMatch(channel -> port(channel) == address.getPort())) {
            closeNow(former);
        }
        int port = open(address);
        closeNow(former);
        return port;
    }

    public synchronized void close() {
        closeNow(List.copyOf(channels));
    }

    private void closeNow(List<Channel> former) {
        for (Channel channel : former) {
            channels.remove(channel);
            channel.close().awaitUninterruptibly();
        }
    }

    private static int port(Channel channel) {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }
}
