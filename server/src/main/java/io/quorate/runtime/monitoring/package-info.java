/// Monitoring of a running server: the statistics behind all admin interfaces, log lines, and pause detection.
///
/// The replica publishes its status after each batch. Most queries read that status and do not delay the replica.
@NullMarked
package io.quorate.runtime.monitoring;

import org.jspecify.annotations.NullMarked;
