package io.quorate.transport.election;

import io.quorate.model.ServerId;

/// The settings of the election port.
///
/// @param bindTries how often the bind is tried, a second apart (`electionPortBindRetry`); 0: no limit
/// @param connectTimeoutMillis the timeout of one attempt to connect to a peer (`cnxTimeout`)
/// @param helloTimeoutMillis how long an accepted peer may take to send its hello
/// @param keepAlive whether TCP keep-alive is enabled (`tcpKeepAlive`)
public record ElectionSettings(
        ServerId self, int bindTries, int connectTimeoutMillis, int helloTimeoutMillis, boolean keepAlive) {}
