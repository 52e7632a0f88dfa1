package io.quorate.simulation.operator;

/// What runs on a machine.
public enum Software {
    QUORATE,
    LAST_RELEASE,
    ZOOKEEPER
}
