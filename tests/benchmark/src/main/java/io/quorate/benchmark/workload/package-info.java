/// What servers are compared by: one file for each kind of traffic, and one for each event in a server's life.
///
/// {@link Workloads} lists them all with their names. Most are {@link Steady}: clients that ask for the same all the
/// time, told apart by their {@link Traffic} and their {@link Shape}. A workload gets a {@link Site}, where it finds
/// servers of one candidate, and returns an {@link Outcome}; it knows neither rounds nor the other candidates. It
/// leaves the tree as it found it.
///
/// What a newcomer gets wrong: a number is worth something only beside the others of its round.
@NullMarked
package io.quorate.benchmark.workload;

import org.jspecify.annotations.NullMarked;
