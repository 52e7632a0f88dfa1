package io.quorate.harness;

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

/// Reads the heap statistics of a server's JVM through JMX. The server needs no options: attaching starts its
/// management agent. Each query makes the server allocate some tens of kilobytes.
public final class JvmMonitor implements AutoCloseable {
    private static final String THREADS = "java.lang:type=Threading";
    private static final String DIAGNOSTICS = "com.sun.management:type=DiagnosticCommand";

    /// Disables the connection check, which would log a warning for each killed server.
    private static final Map<String, Object> NO_CONNECTION_CHECK =
            Map.of("jmx.remote.x.client.connection.check.period", 0L);

    /// The last line of a class histogram: `Total  <objects>  <bytes>`.
    private static final Pattern TOTAL = Pattern.compile("^Total\\s+\\d+\\s+(\\d+)", Pattern.MULTILINE);

    private final JMXConnector connector;
    private final MBeanServerConnection beans;

    private JvmMonitor(JMXConnector connector) throws IOException {
        this.connector = connector;
        beans = connector.getMBeanServerConnection();
    }

    /// The address is trusted: it comes from a child process.
    @SuppressWarnings("BanJNDI")
    public static JvmMonitor of(ProcessHandle process) throws IOException {
        try {
            VirtualMachine machine = VirtualMachine.attach(Long.toString(process.pid()));
            try {
                var address = new JMXServiceURL(machine.startLocalManagementAgent());
                return new JvmMonitor(JMXConnectorFactory.connect(address, NO_CONNECTION_CHECK));
            } finally {
                machine.detach();
            }
        } catch (AttachNotSupportedException e) {
            throw new IOException("cannot attach to process " + process.pid() + ": " + e.getMessage());
        }
    }

    /// The bytes allocated since the start, including by exited threads. Independent of garbage collection.
    public long allocatedBytes() throws IOException {
        try {
            return (Long) beans.getAttribute(new ObjectName(THREADS), "TotalThreadAllocatedBytes");
        } catch (JMException e) {
            throw failure(e);
        }
    }

    /// The live heap, after a full collection.
    public long liveBytes() throws IOException {
        try {
            var histogram = (String) beans.invoke(
                    new ObjectName(DIAGNOSTICS), "gcClassHistogram", new Object[] {new String[0]}, new String[] {
                        String[].class.getName()
                    });
            Matcher total = TOTAL.matcher(histogram);
            if (!total.find()) {
                throw new IOException("the server's class histogram has no total");
            }
            return Long.parseLong(total.group(1));
        } catch (JMException e) {
            throw failure(e);
        }
    }

    private static IOException failure(JMException e) {
        return new IOException("cannot query a server's JVM: " + e);
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
