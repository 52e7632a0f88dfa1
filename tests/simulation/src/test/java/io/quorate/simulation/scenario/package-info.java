/// Scripted fault schedules that are known to break coordination services, most of them from ZooKeeper tickets.
/// Each scenario would fail on a server with the corresponding bug.
///
/// A scenario lists the requests, partitions and crashes in order. The checkers of
/// {@link io.quorate.simulation.CheckedWorld} run at every step, so a scenario asserts only what no invariant
/// covers.
///
/// Not covered here: the tickets on observers (2959) and on configurations in votes (3829, 4787, 2819, 2865),
/// which storms and the core's scenarios cover; SASL (4886), threads and sockets (4409, 4537, 3769, and the
/// connection handling of 2164 and 3756), which are not simulated.
@NullMarked
package io.quorate.simulation.scenario;

import org.jspecify.annotations.NullMarked;
