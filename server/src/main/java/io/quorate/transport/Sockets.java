package io.quorate.transport;

import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;

/// Selects Netty's transport: native epoll where it is available, as it takes less CPU time, otherwise Java NIO.
final class Sockets {
    private static final boolean USE_EPOLL = Epoll.isAvailable();

    private Sockets() {}

    static IoHandlerFactory ioHandlerFactory() {
        return USE_EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    static Class<? extends ServerSocketChannel> serverChannelType() {
        return USE_EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    static Class<? extends SocketChannel> channelType() {
        return USE_EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }
}
