/// Compares Quorate with ZooKeeper on bad days, by what applications notice.
///
/// The same {@link io.quorate.acceptance.baddays.Schedule} of faults runs against an ensemble of each system, at the
/// same time and with the shipped settings. The clients are Curator and kazoo. Faults affect only the servers: each
/// client can always reach all three.
///
/// Quorate's own client runs in the same trials. It does not count for the servers' figures, but is
/// compared with Curator on each system: see {@link io.quorate.acceptance.baddays.LibraryRow}.
///
/// Unlike other tests, these wait for times and compare times, as times are their subject. The limit is ZooKeeper's
/// result on the same machine at the same moment, plus the tolerance of a
/// {@link io.quorate.acceptance.baddays.Column}. Each schedule runs once.
///
/// {@link io.quorate.acceptance.baddays.NetworkDaysTest} compares the systems on a real network instead of proxies.
@NullMarked
package io.quorate.acceptance.baddays;

import org.jspecify.annotations.NullMarked;
