package io.quorate.admin.jmx;

import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.ReflectionException;
import org.jspecify.annotations.Nullable;

/// An MBean that is built from suppliers. All attributes are read-only: settings change only in the
/// configuration file.
final class Bean implements DynamicMBean {
    private final String description;
    private final Map<String, AttributeSource> attributes = new LinkedHashMap<>();
    private final Map<String, Supplier<Object>> operations = new LinkedHashMap<>();

    /// @param type null to use the class of the value
    private record AttributeSource(@Nullable Class<?> type, Supplier<Object> value) {
        Class<?> resolvedType() {
            return type == null ? value.get().getClass() : type;
        }
    }

    Bean(String description) {
        this.description = description;
    }

    /// @param value supplies a string, number or boolean, always of the same class
    Bean attribute(String name, Supplier<Object> value) {
        attributes.put(name, new AttributeSource(null, value));
        return this;
    }

    /// Adds an attribute with a declared type, so that listing the bean does not compute the value.
    Bean attribute(String name, Class<?> type, Supplier<Object> value) {
        attributes.put(name, new AttributeSource(type, value));
        return this;
    }

    Bean operation(String name, Supplier<Object> work) {
        operations.put(name, work);
        return this;
    }

    Bean operation(String name, Runnable work) {
        return operation(name, () -> {
            work.run();
            return "done";
        });
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        AttributeSource shown = attributes.get(name);
        if (shown == null) {
            throw new AttributeNotFoundException("Unknown attribute: " + name);
        }
        return shown.value().get();
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        AttributeList list = new AttributeList();
        for (String name : names) {
            AttributeSource shown = attributes.get(name);
            if (shown != null) {
                list.add(new Attribute(name, shown.value().get()));
            }
        }
        return list;
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(
                attribute.getName() + " is read-only; change it in the configuration file.");
    }

    @Override
    public AttributeList setAttributes(AttributeList changes) {
        return new AttributeList();
    }

    @Override
    public Object invoke(String name, Object[] parameters, String[] signature) throws ReflectionException {
        Supplier<Object> work = operations.get(name);
        if (work == null) {
            throw new ReflectionException(new NoSuchMethodException(name));
        }
        return work.get();
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        List<MBeanAttributeInfo> shown = new ArrayList<>();
        attributes.forEach((name, attribute) -> {
            Class<?> type = attribute.resolvedType();
            String typeName = MethodType.methodType(type).unwrap().returnType().getName();
            shown.add(new MBeanAttributeInfo(name, typeName, name, true, false, type == Boolean.class));
        });
        List<MBeanOperationInfo> operationInfos = operations.keySet().stream()
                .map(name ->
                        new MBeanOperationInfo(name, name, null, Object.class.getName(), MBeanOperationInfo.ACTION))
                .toList();
        return new MBeanInfo(
                Bean.class.getName(),
                description,
                shown.toArray(MBeanAttributeInfo[]::new),
                null,
                operationInfos.toArray(MBeanOperationInfo[]::new),
                null);
    }
}
