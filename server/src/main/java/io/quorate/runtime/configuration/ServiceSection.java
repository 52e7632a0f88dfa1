package io.quorate.runtime.configuration;

import io.quorate.operation.ReadSettings;
import io.quorate.replica.Audit;
import io.quorate.replica.NewSessions;
import io.quorate.replica.ServiceSettings;
import io.quorate.runtime.backpressure.ResponseMemoryLimit;

/// Reads the keys that define how clients are served. A standalone server always serves clients, and all its
/// sessions are global.
record ServiceSection(ConfigValues values) {
    ServiceSettings read(boolean ensemble) throws InvalidConfigException {
        boolean leaderServes = values.flag("leaderServes");
        NewSessions newSessions = newSessions();
        return new ServiceSettings(
                !ensemble || leaderServes,
                values.flag("linearizableReads"),
                ensemble ? newSessions : standaloneSessions(newSessions),
                ensemble && values.flag("readonlymode.enabled"),
                audit(),
                reads(),
                values.flag("earlyCommits"));
    }

    /// ZooKeeper has these keys since 3.9.7, with defaults of 1000 reads and 64 MB; earlier releases have no
    /// limit. The defaults here are higher, because large replies need little memory in this server.
    private ReadSettings reads() throws InvalidConfigException {
        long heapBytes = Runtime.getRuntime().maxMemory();
        long responseBytes = values.longNumber("multiRead.maxResponseBytes", heapBytes / 4);
        return new ReadSettings(
                values.number("multiRead.maxOps"),
                responseBytes <= 0 ? Long.MAX_VALUE : responseBytes,
                (int) values.longNumber("jute.maxbuffer", ReadSettings.USUAL_REQUEST_BYTES, "a number of bytes"),
                new ResponseMemoryLimit());
    }

    private Audit audit() throws InvalidConfigException {
        boolean reads = values.flag("audit.reads");
        if (!values.flag("audit.enable")) {
            if (reads) {
                values.warn("audit.reads has no effect without audit.enable=true: there is no audit log.");
            }
            return Audit.NOTHING;
        }
        return reads ? Audit.READS_AS_WELL : Audit.CHANGES;
    }

    private NewSessions newSessions() throws InvalidConfigException {
        boolean local = values.flag("localSessionsEnabled");
        boolean upgradable = values.flag("localSessionsUpgradingEnabled");
        if (upgradable && !local) {
            values.warn("localSessionsUpgradingEnabled has no effect without localSessionsEnabled=true: every session"
                    + " is global.");
        }
        if (!local) {
            return NewSessions.GLOBAL;
        }
        return upgradable ? NewSessions.UPGRADABLE : NewSessions.LOCAL;
    }

    private NewSessions standaloneSessions(NewSessions configured) {
        if (configured != NewSessions.GLOBAL) {
            values.warn("localSessionsEnabled has no effect on a standalone server: its sessions are not replicated"
                    + " anyway.");
        }
        return NewSessions.GLOBAL;
    }
}
