package io.quorate.admin.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.quorate.Jdk;
import io.quorate.admin.FixedServerStats;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/// Runs in a separate JVM, which has not used JMX yet.
final class OnDemandBeanServerTest {
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws JMException {
            var stats = new FixedServerStats(FixedServerStats.STANDALONE);
            try (var beans = new Beans(stats, ManagementFactory::getPlatformMBeanServer)) {
                beans.start();
                beans.refresh();
                int serversBefore = MBeanServerFactory.findMBeanServer(null).size();
                int atFirstUse = count(ManagementFactory.getPlatformMBeanServer());
                int inOtherServer = count(MBeanServerFactory.newMBeanServer());
                System.out.println("result " + serversBefore + " " + atFirstUse + " " + inOtherServer);
            }
        }

        private static int count(MBeanServer server) throws JMException {
            return server.queryNames(new ObjectName("org.apache.ZooKeeperService:name1=InMemoryDataTree,*"), null)
                    .size();
        }
    }

    /// Has no periodic refresh, which might start JMX before the tool does.
    static final class AttachedProgram {
        private AttachedProgram() {}

        public static void main(String[] arguments) throws AttachNotSupportedException, IOException {
            OnDemandBeanServer.addListener(_ ->
                    System.out.println("started by " + Thread.currentThread().getName()));
            VirtualMachine self =
                    VirtualMachine.attach(Long.toString(ProcessHandle.current().pid()));
            self.startLocalManagementAgent();
            self.detach();
        }
    }

    private static String run(Class<?> program) {
        return Jdk.java(
                        "-XX:+UseSerialGC",
                        "-Dio.quorate.jmx.onDemand=true",
                        "-Djdk.attach.allowAttachSelf=true",
                        program.getName())
                .run()
                .succeeded();
    }

    @Test
    void jmxIsNotStartedUntilItsFirstUseWhichFindsTheBeans() {
        assertThat(run(Program.class)).contains("result 0 1 0");
    }

    @Test
    void anAttachedToolStartsJmx() {
        assertThat(run(AttachedProgram.class)).contains("started by Attach Listener");
    }
}
