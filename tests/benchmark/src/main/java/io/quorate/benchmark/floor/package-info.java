/// The floor: a minimal server that shows the limit of this machine. {@link FloorServer} reads frames in one thread
/// and sends well-formed replies, without a tree or sessions. It answers a write after appending it to a file and
/// flushing that. In an ensemble, server 1 leads and the others forward their clients' writes to it. All servers
/// flush each write, and it is answered when the leader and a majority have done so.
///
/// It runs as a separate process, like the other servers. It assumes that every znode that is read has the data of
/// {@link io.quorate.benchmark.load.Znodes#content}.
///
/// Its figures show how much of a real server's time is unavoidable.
@NullMarked
package io.quorate.benchmark.floor;

import org.jspecify.annotations.NullMarked;
