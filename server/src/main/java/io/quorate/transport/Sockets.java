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
    private static final boolean STRAIGHT = Epoll.isAvailable();

    private Sockets() {}

    static IoHandlerFactory handlers() {
        return STRAIGHT ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    static Class<? extends ServerSocketChannel> doors() {
        return STRAIGHT ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    static Class<? extends SocketChannel> connections() {
        return STRAIGHT ? EpollSocketChannel.class : NioSocketChannel.class;
    }
}
