package io.quorate.acceptance.operator;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.secure.QuorumTls;
import io.quorate.simulation.operator.Sequence;
import java.util.HashMap;
import java.util.SplittableRandom;

/// How the servers and clients of a sequence differ from the defaults.
record Setup(boolean dataLogDir, boolean largeValues, boolean tls, boolean frequentSnapshots) {
    static Setup of(long seed) {
        // The sequence draws from the seed itself.
        var random = new SplittableRandom(~seed);
        return new Setup(random.nextInt(3) == 0, random.nextInt(5) == 0, random.nextInt(5) == 0, random.nextBoolean());
    }

    /// All machines, empty and stopped. Thread-safe.
    Ensemble machines(Testbed testbed) throws Exception {
        var settings = new HashMap<String, String>();
        // The checks read all txn logs after each step.
        settings.put("preAllocSize", "16");
        // Permits `reconfig` without a login.
        settings.put("skipACL", "yes");
        settings.put("sslQuorum", Boolean.toString(tls));
        if (frequentSnapshots) {
            settings.put("snapCount", "20");
        }
        synchronized (testbed) {
            Ensemble machines = testbed.ensemble(Sequence.MACHINES, Flavor.QUORATE, settings);
            return tls ? QuorumTls.configure(machines) : machines;
        }
    }

    int valueBytes(int write) {
        return largeValues && write % 3 == 0 ? 900_000 : 10;
    }

    @Override
    public String toString() {
        return (tls ? "TLS" : "no TLS")
                + (dataLogDir ? ", dataLogDir" : "")
                + (largeValues ? ", large values" : "")
                + (frequentSnapshots ? ", frequent snapshots" : "");
    }
}
