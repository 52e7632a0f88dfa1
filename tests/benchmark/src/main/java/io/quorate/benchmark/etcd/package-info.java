/// The load generator for etcd. It speaks etcd's own protocol, gRPC over HTTP/2, through Netty's codec. Each client
/// has one connection, and one stream for each request in flight. Requests are encoded beforehand, and every reply is
/// checked.
///
/// {@link EtcdCall} has the requests, {@link EtcdLoad} sends them, and {@link EtcdKeys} prepares a measurement and
/// cleans up after it.
@NullMarked
package io.quorate.benchmark.etcd;

import org.jspecify.annotations.NullMarked;
