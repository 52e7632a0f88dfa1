/// The floor: what this machine can do at most, whoever serves. {@link FloorServer} is a loop of one thread that
/// reads frames and answers each at once in the right form, without a tree, sessions, or other servers; writes it
/// answers after it has appended them to a file and flushed that. In an ensemble the first server leads, and a
/// write is answered when a majority has flushed it.
///
/// It runs as a process of its own, started like the other candidates. It relies on what the workloads ask for: every
/// znode that is read has the data that {@link io.quorate.benchmark.load.Znodes#content} gives its path.
///
/// What a newcomer gets wrong: its numbers are not a goal. They tell how much of a server's time is its own.
@NullMarked
package io.quorate.benchmark.floor;

import org.jspecify.annotations.NullMarked;
