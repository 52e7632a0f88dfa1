package io.quorate.sasl;

/// The service name for DIGEST-MD5, which must be the same on both sides.
///
/// @param protocol for example `zookeeper`
/// @param server used as both the host name and the realm
public record Service(String protocol, String server) {
    public static final Service CLIENTS = new Service("zookeeper", "zk-sasl-md5");
    public static final Service PEERS = new Service("zookeeper-quorum", "zk-quorum-sasl-md5");
}
