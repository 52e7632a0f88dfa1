package io.quorate.runtime.http;

import com.fasterxml.jackson.core.io.NumberInput;
import io.quorate.admin.Fields;
import io.quorate.admin.Json;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.transport.web.WebRequest;
import io.quorate.transport.web.WebResponse;
import java.io.IOException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// ZooKeeper's HTTP command `shed_connections`. It closes a share of the client connections to rebalance the
/// load, for example after other servers have restarted.
final class ShedConnectionsCommand {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.Clients");

    private static final String FIELD = "percentage";
    private static final int ALL = 100;
    private static final int MAX_BODY_BYTES = 4096;

    private ShedConnectionsCommand() {}

    static WebResponse answer(WebRequest request, LiveServerStats stats) throws CommandRejectedException {
        int percentage = percentage(request);
        int shed = stats.shedConnections(percentage);
        LOG.info("Closed {} client connections: an operator requested {} % of them", shed, percentage);
        Fields fields = new Fields().with("connections_shed", shed).with("percentage_requested", percentage);
        return ProtectedCommand.SHED_CONNECTIONS.succeeded(fields, Map.of());
    }

    /// As in ZooKeeper, the number may be quoted, and a fraction is ignored.
    private static int percentage(WebRequest request) throws CommandRejectedException {
        String text;
        try {
            text = Json.fields(request.body().readNBytes(MAX_BODY_BYTES)).get(FIELD);
        } catch (IOException e) {
            throw new CommandRejectedException(
                    400, "Invalid JSON or failed to read request body: expected {\"percentage\": 50}");
        }
        if (text == null) {
            throw new CommandRejectedException(400, "Missing required field: " + FIELD);
        }
        double share = NumberInput.parseAsDouble(text, Double.NaN);
        if (!(share > -1 && share < ALL + 1)) {
            throw new CommandRejectedException(400, "Percentage must be between 0 and 100");
        }
        return (int) share;
    }
}
