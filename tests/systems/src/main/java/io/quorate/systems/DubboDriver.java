package io.quorate.systems;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.dubbo.config.ApplicationConfig;
import org.apache.dubbo.config.ProtocolConfig;
import org.apache.dubbo.config.ReferenceConfig;
import org.apache.dubbo.config.RegistryConfig;
import org.apache.dubbo.config.ServiceConfig;
import org.apache.dubbo.config.bootstrap.DubboBootstrap;

/// A provider, and a consumer in the driver. A write is a call.
public final class DubboDriver extends Driver {
    /// Dubbo refuses to register a loopback address, but takes a name for it.
    private static final String HOST = "loopback.test";

    private final Numbers numbers;

    public interface Numbers {
        void add(int number);

        Set<Integer> all();

        /// Registers one more service.
        void export(String group);
    }

    public static final class Provider implements Numbers {
        private final Set<Integer> added = ConcurrentHashMap.newKeySet();

        public static void main(String[] arguments) {
            var protocol = new ProtocolConfig("dubbo", port(0));
            protocol.setHost(HOST);
            application("provider")
                    .protocol(protocol)
                    .service(service("numbers"))
                    .start()
                    .await();
        }

        private static ServiceConfig<Numbers> service(String group) {
            var service = new ServiceConfig<Numbers>();
            service.setInterface(Numbers.class);
            service.setGroup(group);
            service.setRef(new Provider());
            return service;
        }

        @Override
        public void add(int number) {
            added.add(number);
        }

        @Override
        public Set<Integer> all() {
            return new HashSet<>(added);
        }

        @Override
        public void export(String group) {
            service(group).export();
        }
    }

    DubboDriver() {
        daemons.start("provider", Daemons.java("-DDUBBO_IP_TO_BIND=" + HOST, Provider.class.getName()));
        application("consumer").start();
        numbers = subscribe("numbers");
    }

    private static DubboBootstrap application(String name) {
        var application = new ApplicationConfig(name);
        application.setQosEnable(false);
        return DubboBootstrap.getInstance()
                .application(application)
                .registry(new RegistryConfig("zookeeper://" + ZOOKEEPER.replaceFirst(",", "?backup=")));
    }

    private static Numbers subscribe(String group) {
        var reference = new ReferenceConfig<Numbers>();
        reference.setInterface(Numbers.class);
        reference.setGroup(group);
        reference.setCheck(false);
        return reference.get();
    }

    @Override
    void write(int number) {
        numbers.add(number);
    }

    /// The consumer subscribes first, so only a watch can tell it of the provider.
    @Override
    void administer(String name) throws InterruptedException {
        Numbers later = subscribe(name);
        numbers.export(name);
        retry(() -> later.add(0));
    }

    @Override
    Set<Integer> readBack() {
        return numbers.all();
    }
}
