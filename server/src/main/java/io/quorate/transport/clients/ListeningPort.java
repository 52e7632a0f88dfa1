package io.quorate.transport.clients;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A client port, plain or TLS. Moving or closing it does not affect existing connections.
public final class ListeningPort {
    private final Function<InetSocketAddress, Channel> binding;
    private @Nullable Channel channel;

    /// @param binding binds an address and returns the listening channel
    ListeningPort(Function<InetSocketAddress, Channel> binding) {
        this.binding = binding;
    }

    /// Listens on `address` instead of the current one. Returns the bound port, which is useful if the address has
    /// port 0.
    ///
    /// @throws io.quorate.transport.PortUnavailableException if the port cannot be bound
    public synchronized int open(InetSocketAddress address) {
        // If the port number stays, the old socket must close first. Otherwise the new one opens first, without
        // a gap.
        if (channel != null && port(channel) == address.getPort()) {
            close();
        }
        Channel next = binding.apply(address);
        close();
        channel = next;
        return port(next);
    }

    public synchronized void close() {
        if (channel != null) {
            channel.close().awaitUninterruptibly();
            channel = null;
        }
    }

    private static int port(Channel channel) {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }
}
