package io.quorate.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.runtime.disk.TreeRecovery;
import io.quorate.storage.RealDisk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.RecoveredState;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.inspection.OverlayDisk;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Directories with random damage: whatever it is, looking does not fail, a repair loses no byte,
/// and where a start worked before it finds the same afterwards.
final class RepairPropertiesTest {
    private static final int LIVES = Integer.getInteger("doctor.lives", Boolean.getBoolean("tests.long") ? 25 : 8);

    @TempDir
    Path temporary = Path.of("");

    /// What a start finds.
    private record Found(Zxid end, TxnDigest digest) {}

    @Test
    void aRepairLosesNothing() throws Exception {
        for (int seed = 1; seed <= LIVES; seed++) {
            var random = new Random(seed);
            ServerFiles server = live(new ServerFiles(temporary.resolve("life-" + seed)), random);
            int wounds = 1 + random.nextInt(3);
            for (int i = 0; i < wounds; i++) {
                wound(server, random);
            }
            Optional<Found> before = start(server);
            Map<String, byte[]> files = files(server);

            ServerFiles.repair(server.run());

            if (before.isPresent()) {
                assertThat(start(server)).describedAs("seed %s", seed).isEqualTo(before);
            }
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                assertThat(isKept(server, file))
                        .describedAs("seed %s, %s", seed, file.getKey())
                        .isTrue();
            }
        }
    }

    private static ServerFiles live(ServerFiles server, Random random) {
        int epoch = 1;
        int counter = 0;
        int spells = 2 + random.nextInt(5);
        for (int spell = 0; spell < spells; spell++) {
            if (random.nextInt(3) == 0) {
                epoch++;
                counter = 0;
            }
            int txns = 1 + random.nextInt(8);
            server.txns(epoch, counter + 1, counter + txns);
            counter += txns;
            if (random.nextInt(3) == 0) {
                server.snapshot();
            }
        }
        return server;
    }

    private static void wound(ServerFiles server, Random random) throws IOException {
        List<String> names = server.names();
        String name = names.get(random.nextInt(names.size()));
        long size = Files.size(server.file(name));
        switch (random.nextInt(7)) {
            case 0 -> Files.delete(server.file(name));
            case 1 -> server.cut(name, size == 0 ? 0 : random.nextLong(size));
            case 2 -> {
                if (size > 0) {
                    server.damage(name, random.nextLong(size));
                }
            }
            case 3 ->
                server.write(
                        "log." + Long.toHexString((3L << 32) + random.nextInt(20)),
                        "ZKLG".substring(0, random.nextInt(5)));
            case 4 -> server.write("snapshot." + Long.toHexString((1L << 32) + random.nextInt(20)), "");
            case 5 -> server.write(random.nextBoolean() ? "currentEpoch" : "acceptedEpoch", "" + random.nextInt(4));
            default -> server.write("currentEpoch.tmp", "9");
        }
    }

    private static Optional<Found> start(ServerFiles server) {
        try (DataDirectory directory = DataDirectory.open(
                new OverlayDisk(new RealDisk()), server.data, server.data, StorageSettings.defaults())) {
            RecoveredState<Tree> loaded = directory.load(new TreeRecovery(TtlForms.MARKED));
            return Optional.of(new Found(loaded.lastLogged(), loaded.state().digest()));
        } catch (StorageFailure failure) {
            return Optional.empty();
        }
    }

    private static Map<String, byte[]> files(ServerFiles server) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        for (String name : server.names()) {
            files.put(name, Files.readAllBytes(server.file(name)));
        }
        return files;
    }

    private static boolean isKept(ServerFiles server, Map.Entry<String, byte[]> file) throws IOException {
        for (Path place :
                List.of(server.file(file.getKey()), server.file("doctor-now").resolve(file.getKey()))) {
            if (Files.exists(place) && Arrays.equals(Files.readAllBytes(place), file.getValue())) {
                return true;
            }
        }
        return false;
    }
}
