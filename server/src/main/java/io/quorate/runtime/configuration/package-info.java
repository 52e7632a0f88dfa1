/// Reads and validates zoo.cfg, myid and the command-line arguments, and reloads zoo.cfg when it changes.
///
/// The result is complete and consistent. A key that cannot be applied either causes a warning
/// ({@link io.quorate.runtime.configuration.ServerConfig#warnings()}) or prevents the start
/// ({@link io.quorate.runtime.configuration.InvalidConfigException}). A security setting is never ignored silently.
///
/// The resource `keys.txt` declares each key. The sections read keys by name, and check how they combine.
/// ZooKeeper's own settings are checked strictly. Most other keys are system properties without their prefix: the
/// file overrides `-D`, and any value but `true` is false.
@NullMarked
package io.quorate.runtime.configuration;

import org.jspecify.annotations.NullMarked;
