/// The alert rules and the dashboard of the distribution, with `promtool` and a real Prometheus.
@NullMarked
package io.quorate.acceptance.alerts;

import org.jspecify.annotations.NullMarked;
