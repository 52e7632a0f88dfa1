package io.quorate.admin.jmx;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/// Reads the beans of the servers in this JVM, as a monitoring tool does.
final class BeanListing {
    static final MBeanServer JMX = ManagementFactory.getPlatformMBeanServer();

    /// The operations that change nothing, so that their results can be compared.
    private static final Set<String> QUERIES =
            Set.of("approximateDataSize", "countEphemerals", "followerInfo", "nonVotingFollowerInfo");

    /// An attribute or an operation.
    ///
    /// @param type of an operation, with its parameters
    record Member(
            String name,
            String type,
            boolean isWritable,
            @Nullable Object value) {}

    private BeanListing() {}

    /// @param keys a name or a pattern, without the domain
    static Set<ObjectName> find(String keys) throws JMException {
        return JMX.queryNames(new ObjectName("org.apache.ZooKeeperService:" + keys), null);
    }

    static Object invoke(ObjectName bean, String operation) throws JMException {
        return JMX.invoke(bean, operation, new Object[0], new String[0]);
    }

    /// The members of all beans by "bean/member". The names have no session ids, and no ports of learners.
    static SortedMap<String, Member> all() throws JMException {
        SortedMap<String, Member> members = new TreeMap<>();
        for (ObjectName bean : find("*")) {
            String name = bean.getKeyPropertyListString()
                    .replaceAll("0x\\p{XDigit}+", "SESSION")
                    .replaceAll(":\\d+\",", ":PORT\",");
            MBeanInfo info = JMX.getMBeanInfo(bean);
            for (MBeanAttributeInfo attribute : info.getAttributes()) {
                Object value = JMX.getAttribute(bean, attribute.getName());
                members.put(
                        name + "/" + attribute.getName(),
                        new Member(
                                attribute.getName(),
                                attribute.getType(),
                                attribute.isWritable(),
                                value instanceof String[] texts ? List.of(texts) : value));
            }
            for (MBeanOperationInfo operation : info.getOperations()) {
                String type = operation.getReturnType() + Arrays.toString(operation.getSignature());
                Object result = QUERIES.contains(operation.getName()) ? invoke(bean, operation.getName()) : null;
                members.put(name + "/" + operation.getName(), new Member(operation.getName(), type, false, result));
            }
        }
        return members;
    }
}
