package io.quorate.command;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The log of the server's code, where a command uses that code.
public final class ServerLogging {
    private ServerLogging() {}

    /// Turns the log off, for commands that report their own findings.
    public static void turnOff() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
        }
    }
}
