package io.quorate.transport.clients;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/// A client port, plain or TLS. Moving or closing it does not affect existing connections.
public final class ListeningPort {
    private final Function<InetSocketAddress, Channel> binding;
    private final List<Channel> doors = new CopyOnWriteArrayList<>();

    /// @param binding binds an address and returns the listening channel
    ListeningPort(Function<InetSocketAddress, Channel> binding) {
        this.binding = binding;
    }

    /// Listens on one more address and returns the bound port, which is useful if the address has port 0.
    ///
    /// @throws io.quorate.transport.PortUnavailableException if the port cannot be bound
    public int open(InetSocketAddress address) {
        Channel door = binding.apply(address);
        doors.add(door);
        return port(door);
    }

    /// Listens on `address` instead of the current addresses, and returns the bound port.
    ///
    /// @throws io.quorate.transport.PortUnavailableException if the port cannot be bound
    public synchronized int moveTo(InetSocketAddress address) {
        List<Channel> former = List.copyOf(doors);
        // If the port number stays, the old socket must close first. Otherwise the new one opens first, without
        // a gap.
        if (former.stream().anyMatch(door -> port(door) == address.getPort())) {
            shut(former);
        }
        int port = open(address);
        shut(former);
        return port;
    }

    public synchronized void close() {
        shut(List.copyOf(doors));
    }

    private void shut(List<Channel> former) {
        for (Channel door : former) {
            doors.remove(door);
            door.close().awaitUninterruptibly();
        }
    }

    private static int port(Channel door) {
        return ((InetSocketAddress) door.localAddress()).getPort();
    }
}
