package io.quorate.benchmark.ensemble;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/// What only a server's JVM knows about itself, asked through its management agent. Nothing is added to the server; its
/// JVM starts the agent when we attach to it, and answering costs it some ten kilobytes each time.
final class Inside implements AutoCloseable {
    private static final String THREADS = "java.lang:type=Threading";
    private static final String DIAGNOSTICS = "com.sun.management:type=DiagnosticCommand";

    /// Servers are killed here: nobody needs to look after the connection and complain.
    private static final Map<String, Object> UNWATCHED = Map.of("jmx.remote.x.client.connection.check.period", 0L);

    /// The last line of a class histogram: `Total  <objects>  <bytes>`.
    private static final Pattern TOTAL = Pattern.compile("^Total\\s+\\d+\\s+(\\d+)", Pattern.MULTILINE);

    private final JMXConnector connector;
    private final MBeanServerConnection beans;

    private Inside(JMXConnector connector) throws IOException {
        this.connector = connector;
        beans = connector.getMBeanServerConnection();
    }

    /// The address comes from the JVM that we have just attached to, which is one of our own children.
    @SuppressWarnings("BanJNDI")
    static Inside of(ProcessHandle process) throws IOException, EnsembleFailure {
        try {
            VirtualMachine machine = VirtualMachine.attach(Long.toString(process.pid()));
            try {
                var address = new JMXServiceURL(machine.startLocalManagementAgent());
                return new Inside(JMXConnectorFactory.connect(address, UNWATCHED));
            } finally {
                machine.detach();
            }
        } catch (AttachNotSupportedException e) {
            throw new EnsembleFailure("process " + process.pid() + " does not let us look inside: " + e.getMessage());
        }
    }

    /// What all threads have allocated since the start, ended ones included: exact, whatever the collector did.
    long allocatedBytes() throws IOException, EnsembleFailure {
        try {
            return (Long) beans.getAttribute(new ObjectName(THREADS), "TotalThreadAllocatedBytes");
        } catch (JMException e) {
            throw failure(e);
        }
    }

    /// What is reachable, after a full collection.
    long liveBytes() throws IOException, EnsembleFailure {
        try {
            var histogram = (String) beans.invoke(
                    new ObjectName(DIAGNOSTICS), "gcClassHistogram", new Object[] {new String[0]}, new String[] {
                        String[].class.getName()
                    });
            Matcher total = TOTAL.matcher(histogram);
            if (!total.find()) {
                throw new EnsembleFailure("a class histogram without a total");
            }
            return Long.parseLong(total.group(1));
        } catch (JMException e) {
            throw failure(e);
        }
    }

    private static EnsembleFailure failure(JMException e) {
        return new EnsembleFailure("a server's JVM does not tell: " + e);
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
