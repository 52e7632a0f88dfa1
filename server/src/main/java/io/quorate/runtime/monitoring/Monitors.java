package io.quorate.runtime.monitoring;

import io.quorate.admin.Secrets;
import io.quorate.admin.jmx.Beans;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.lifecycle.BackgroundTimer;
import io.quorate.runtime.lifecycle.ShutdownSequence;
import io.quorate.runtime.tracing.Traces;
import io.quorate.transport.clients.ClientListener;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts the JMX beans and the optional monitors: JVM pauses, hot paths and traces.
///
/// @param shutdown receives everything that must be stopped
public record Monitors(ServerConfig config, LiveServerStats stats, ShutdownSequence shutdown) {
    private static final Logger LOG = LoggerFactory.getLogger(Monitors.class);

    public void start(ClientListener clients) {
        registerBeans();
        watchPauses();
        reportPaths();
        traceSlowRequests(clients);
    }

    /// JMX is always on, because an agent or a local tool can attach at any time.
    private void registerBeans() {
        Beans beans = new Beans(stats, ManagementFactory::getPlatformMBeanServer);
        shutdown.add(beans::close);
        beans.start();
    }

    private void watchPauses() {
        ServerConfig.Pauses pauses = config.monitoring().pauses();
        if (pauses != null) {
            new PauseMonitor(pauses, stats.measurements()).start(shutdown);
        }
    }

    private void reportPaths() {
        ServerConfig.PathReports wanted = config.monitoring().pathReports();
        if (wanted != null) {
            HotPathLog report = new HotPathLog(wanted, stats);
            new BackgroundTimer("path-report", shutdown)
                    .repeat(
                            Duration.ofMinutes(wanted.firstMinutes()),
                            Duration.ofMinutes(wanted.everyMinutes()),
                            report::logReport);
        }
    }

    private void traceSlowRequests(ClientListener clients) {
        URI endpoint = config.monitoring().traces();
        if (endpoint == null) {
            return;
        }
        try {
            Traces traces = new Traces(
                    endpoint, config.membership().self(), stats.measurements().txnTimes());
            shutdown.add(traces::close);
            clients.setSlowRequestListener(traces);
        } catch (NoClassDefFoundError e) {
            LOG.warn(
                    "No traces are sent to {}: OpenTelemetry's SDK and OTLP exporter are not on the class path",
                    Secrets.redactUrl(endpoint.toString()));
        }
    }
}
