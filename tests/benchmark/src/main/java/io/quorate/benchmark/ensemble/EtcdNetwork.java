package io.quorate.benchmark.ensemble;

import io.quorate.harness.ProxyLoop;
import io.quorate.harness.TcpProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One proxy in front of the peer port of each member of etcd.
///
/// All members must use the same address for a peer, and Go has no hosts file per process. So a proxy learns who is
/// calling from the HTTP header in which a member names its own address.
final class EtcdNetwork implements Network {
    private static final Pattern CALLER = Pattern.compile("(?i)\r\nX-PeerURLs: http://[^:]+:(\\d{1,5})\r\n");
    private static final int NO_PORT = -1;

    private final ProxyLoop loop = ProxyLoop.start();
    private final List<Integer> proxyPorts = new ArrayList<>();
    private volatile int isolatedPort = NO_PORT;

    EtcdNetwork() throws IOException {}

    /// Starts the proxy of the member with the next id.
    void add(InetSocketAddress advertised, InetSocketAddress listening) throws IOException {
        TcpProxy _ = TcpProxy.at(loop, advertised, listening, () -> new Link(advertised.getPort()));
        proxyPorts.add(advertised.getPort());
    }

    @Override
    public void isolate(int id) {
        isolatedPort = proxyPorts.get(id - 1);
    }

    @Override
    public void heal() {
        isolatedPort = NO_PORT;
    }

    @Override
    public void close() {
        loop.close();
    }

    /// One connection. Its ends are known by the ports of their proxies.
    private final class Link implements TcpProxy.Interceptor {
        private final int targetPort;
        private int callerPort;
        private boolean broken;

        Link(int targetPort) {
            this.targetPort = targetPort;
        }

        @Override
        public ByteBuffer onBytes(TcpProxy.Direction direction, ByteBuffer bytes) {
            if (callerPort == 0 && direction == TcpProxy.Direction.TO_TARGET) {
                Matcher header = CALLER.matcher(StandardCharsets.ISO_8859_1.decode(bytes.duplicate()));
                callerPort = header.find() ? Integer.parseInt(header.group(1)) : 0;
            }
            // After a gap, further bytes would be garbage.
            broken |= isolatedPort == targetPort || isolatedPort == callerPort;
            return broken ? ByteBuffer.allocate(0) : bytes;
        }
    }
}
