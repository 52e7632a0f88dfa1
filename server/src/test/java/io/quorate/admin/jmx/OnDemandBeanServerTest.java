package io.quorate.admin.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Jdk;
import io.quorate.admin.FixedServerStats;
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

    @Test
    void jmxIsNotStartedUntilItsFirstUseWhichFindsTheBeans() {
        String output = Jdk.java(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Djavax.management.builder.initial=" + OnDemandBeanServer.class.getName(),
                        Program.class.getName())
                .run()
                .succeeded();

        assertThat(output).contains("result 0 1 0");
    }
}
