package io.quorate.spring;

import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.springframework.boot.ssl.SslBundles;

/// Takes the current certificates of an SSL bundle for each connection, as Spring can reload them.
final class BundleContext extends SSLContextSpi {
    private final Supplier<SSLContext> current;

    private BundleContext(Supplier<SSLContext> current) {
        this.current = current;
    }

    static SSLContext of(SslBundles bundles, String name) {
        if (bundles.getBundle(name).getOptions().isSpecified()) {
            throw new IllegalArgumentException("the client cannot apply a bundle's ciphers and enabled protocols; "
                    + "restrict them on the servers");
        }
        var context = new AtomicReference<>(bundles.getBundle(name).createSslContext());
        bundles.addBundleUpdateHandler(name, bundle -> context.set(bundle.createSslContext()));
        Supplier<SSLContext> current = () -> Objects.requireNonNull(context.get());
        return new SSLContext(
                new BundleContext(current),
                current.get().getProvider(),
                current.get().getProtocol()) {};
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trusted, SecureRandom random) {
        throw new IllegalStateException("the bundle initializes this context");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return current.get().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return current.get().getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return current.get().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return current.get().createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return current.get().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return current.get().getClientSessionContext();
    }
}
