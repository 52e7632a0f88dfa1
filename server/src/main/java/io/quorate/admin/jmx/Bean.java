package io.quorate.admin.jmx;

import java.io.UncheckedIOException;
import java.lang.invoke.MethodType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.InvalidAttributeValueException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.ReflectionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An MBean that is built from suppliers. Listing it computes no value.
final class Bean implements DynamicMBean {
    private static final Logger LOG = LoggerFactory.getLogger(Bean.class);

    private final String description;
    private final Map<String, Source> attributes = new LinkedHashMap<>();
    private final Map<String, Operation> operations = new LinkedHashMap<>();

    /// @param setter null if the attribute is read-only
    private record Source(
            Class<?> type,
            Supplier<Object> getter,
            @Nullable Consumer<Object> setter) {}

    private record Operation(Class<?> type, Supplier<? extends @Nullable Object> work) {}

    Bean(String description) {
        this.description = description;
    }

    Bean attribute(String name, Class<?> type, Supplier<Object> getter) {
        attributes.put(name, new Source(type, getter, null));
        return this;
    }

    /// @param setter throws {@link IllegalArgumentException} for a value that it does not accept
    Bean writable(String name, Class<?> type, Supplier<Object> getter, Consumer<Object> setter) {
        attributes.put(name, new Source(type, getter, setter));
        return this;
    }

    Bean ofString(String name, Supplier<String> getter) {
        return attribute(name, String.class, getter::get);
    }

    Bean ofInt(String name, IntSupplier getter) {
        return attribute(name, int.class, getter::getAsInt);
    }

    Bean ofLong(String name, LongSupplier getter) {
        return attribute(name, long.class, getter::getAsLong);
    }

    Bean ofBoolean(String name, BooleanSupplier getter) {
        return attribute(name, boolean.class, getter::getAsBoolean);
    }

    /// Adds an operation with a result.
    Bean query(String name, Class<?> type, Supplier<Object> work) {
        operations.put(name, new Operation(type, work));
        return this;
    }

    Bean operation(String name, Runnable work) {
        Supplier<@Nullable Object> withoutResult = () -> {
            work.run();
            return null;
        };
        operations.put(name, new Operation(void.class, withoutResult));
        return this;
    }

    private Source source(String name) throws AttributeNotFoundException {
        Source source = attributes.get(name);
        if (source == null) {
            throw new AttributeNotFoundException("Unknown attribute: " + name);
        }
        return source;
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        return source(name).getter().get();
    }

    /// As JMX specifies, the result omits an attribute that cannot be read. An exporter still gets the others.
    @Override
    public AttributeList getAttributes(String[] names) {
        AttributeList list = new AttributeList();
        for (String name : names) {
            try {
                list.add(new Attribute(name, getAttribute(name)));
            } catch (AttributeNotFoundException | IllegalStateException | UncheckedIOException e) {
                LOG.debug("Cannot read the JMX attribute {}: {}", name, e.toString());
            }
        }
        return list;
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException, InvalidAttributeValueException {
        String name = attribute.getName();
        Source source = source(name);
        Consumer<Object> setter = source.setter();
        if (setter == null) {
            throw new AttributeNotFoundException(
                    name + " is read-only. To change a setting, edit zoo.cfg and restart the server.");
        }
        if (!MethodType.methodType(source.type()).wrap().returnType().isInstance(attribute.getValue())) {
            throw new InvalidAttributeValueException(name + " needs a value of the type " + source.type());
        }
        try {
            setter.accept(attribute.getValue());
        } catch (IllegalArgumentException e) {
            throw new InvalidAttributeValueException(e.getMessage());
        }
    }

    /// Returns the attributes that were set.
    @Override
    public AttributeList setAttributes(AttributeList changes) {
        AttributeList done = new AttributeList();
        for (Attribute change : changes.asList()) {
            try {
                setAttribute(change);
                done.add(change);
            } catch (JMException e) {
                LOG.warn("Cannot set the JMX attribute {}: {}", change.getName(), e.getMessage());
            }
        }
        return done;
    }

    @Override
    public @Nullable Object invoke(String name, Object[] parameters, String[] signature) throws ReflectionException {
        Operation operation = operations.get(name);
        if (operation == null) {
            throw new ReflectionException(new NoSuchMethodException(name));
        }
        return operation.work().get();
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        return new MBeanInfo(
                Bean.class.getName(),
                description,
                attributes.entrySet().stream()
                        .map(entry -> info(entry.getKey(), entry.getValue()))
                        .toArray(MBeanAttributeInfo[]::new),
                null,
                operations.entrySet().stream()
                        .map(entry -> info(entry.getKey(), entry.getValue()))
                        .toArray(MBeanOperationInfo[]::new),
                null);
    }

    private static MBeanAttributeInfo info(String name, Source source) {
        return new MBeanAttributeInfo(
                name, source.type().getName(), name, true, source.setter() != null, source.type() == boolean.class);
    }

    private static MBeanOperationInfo info(String name, Operation operation) {
        int impact = operation.type() == void.class ? MBeanOperationInfo.ACTION : MBeanOperationInfo.INFO;
        return new MBeanOperationInfo(name, name, null, operation.type().getName(), impact);
    }
}
