package io.quorate.container;

import java.nio.file.Path;

/// Tells a first start from the replacement of a container of Confluent's image, whose data are in anonymous volumes.
///
/// Compose passes an anonymous volume on to the next container only if the new image declares the same path. Ours does
/// not declare those of the data, which would hide a mount at `/var/lib/zookeeper`. It declares the third one, for
/// secrets. If that volume is older than one that only our image has, there was a container before this one.
record ConfluentVolumes(Container container) {
    /// When these two volumes were created, in Unix time, with 0 for unknown. The entry point sets it, since Java
    /// substitutes another time where the file system has none.
    static final String BIRTH_TIMES = "QUORATE_BIRTH_TIMES";

    static final String SECRETS = "/etc/zookeeper/secrets";
    private static final String OURS = "/bitnami";

    /// A runtime creates the volumes of a container one after the other.
    private static final int MAX_CREATION_SECONDS = 5;

    /// True in doubt.
    boolean mayHaveHeld(String data) {
        // A pod never gets the anonymous volumes of another one.
        if (!data.equals(ConfluentDialect.DATA)
                || container.isVolume(data)
                || container.variables().names().contains("KUBERNETES_SERVICE_HOST")
                || !container.mounts().contains(Path.of(OURS))) {
            return false;
        }
        String times = container.variables().direct(BIRTH_TIMES).strip();
        if (container.isVolume(SECRETS)
                || container.isVolume(OURS)
                || !times.matches("[1-9]\\d{0,17}\\s[1-9]\\d{0,17}")) {
            return true;
        }
        String[] seconds = times.split("\\s", 2);
        return Long.parseLong(seconds[1]) - Long.parseLong(seconds[0]) > MAX_CREATION_SECONDS;
    }
}
