/// The same work on Quorate and on others in one run, and how they compare.
///
/// {@link BenchmarkMain} reads the options, {@link Run} lets the candidates take turns with each workload,
/// {@link Summary} puts the {@link Sample}s side by side, and {@link Page} and {@link ResultFile} keep
/// them. Rooms: `workload` knows what is done, `load` plays the clients, `ensemble` the operator of the
/// servers, `floor` is a server that does as little as possible. A run is bounded in time, leaves no
/// process and no file but its results behind, and ends with an error code if a single reply was not as
/// it should be.
///
/// What a newcomer gets wrong: generator and servers share the processors, so operations per second tell
/// how much work the whole machine got done. Processor time per operation is the steadier number.
@NullMarked
package io.quorate.benchmark;

import org.jspecify.annotations.NullMarked;
