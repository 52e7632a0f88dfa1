/// Exports slow requests as OpenTelemetry traces to the configured collector.
///
/// Threads that serve clients never wait for the export. This package and OpenTelemetry are loaded only if
/// tracing is enabled, so only `Monitors` may refer to this package.
@NullMarked
package io.quorate.runtime.tracing;

import org.jspecify.annotations.NullMarked;
