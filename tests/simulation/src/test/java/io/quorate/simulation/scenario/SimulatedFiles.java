package io.quorate.simulation.scenario;

import static io.quorate.simulation.scenario.DirectoryState.DATA;
import static io.quorate.simulation.scenario.DirectoryState.LOGS;

import io.quorate.replica.Recovered;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.simulation.operator.Site;
import io.quorate.simulation.world.ForeignServer;
import io.quorate.simulation.world.Machine;
import io.quorate.simulation.world.World;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.EpochFiles;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.tree.TtlForms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The data directories of a simulated machine, as an operator handles them.
record SimulatedFiles(Machine machine, World world) {
    private static final Pattern ZOOKEEPERS = Pattern.compile("(log|snapshot)\\..*|(accepted|current)Epoch");

    static boolean isZooKeepers(String name) {
        return ZOOKEEPERS.matcher(name).matches();
    }

    /// With the state of a running ZooKeeper model, which keeps objects instead of files.
    Map<Path, byte[]> contents() {
        Map<Path, byte[]> files = new TreeMap<>(DirectoryState.filesOn(machine.disk()));
        ForeignServer model = machine.foreign();
        if (model != null) {
            Recovered state = model.recovered();
            FaultyDisk disk = new FaultyDisk();
            new DiskCopy(disk, world.setting().storage()).fill(state.tree());
            files.keySet().removeIf(file -> isZooKeepers(nameOf(file)));
            DirectoryState.filesOn(disk).forEach((file, content) -> {
                if (isZooKeepers(nameOf(file))) {
                    files.put(file, content);
                }
            });
            Map.of(EpochFiles.ACCEPTED, state.acceptedEpoch(), EpochFiles.CURRENT, state.currentEpoch())
                    .forEach((name, epoch) ->
                            files.put(DiskCopy.epochFile(name), epoch.toString().getBytes(StandardCharsets.US_ASCII)));
        }
        return files;
    }

    Set<Integer> writes(Predicate<String> names) {
        Set<Integer> writes = new TreeSet<>();
        contents().forEach((file, content) -> {
            if (names.test(nameOf(file))) {
                writes.addAll(Site.writesIn(new String(content, StandardCharsets.ISO_8859_1)));
            }
        });
        return writes;
    }

    boolean has(String regex) {
        return contents().keySet().stream().anyMatch(file -> nameOf(file).matches(regex));
    }

    void delete(Predicate<String> names) {
        world.listeners().damaged(machine, "an operator has deleted files");
        FaultyDisk disk = machine.disk();
        disk.restartProcess();
        try {
            disk.deleteDurably(DATA.resolve("initialize"));
            for (Path top : List.of(DATA, LOGS)) {
                Path directory = top.resolve(DataDirectory.VERSION_DIRECTORY);
                disk.createDirectories(directory);
                for (String name : disk.list(directory).stream().filter(names).toList()) {
                    disk.delete(directory.resolve(name));
                }
                disk.syncDirectory(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void replaceWith(Map<Path, byte[]> files) {
        delete(_ -> true);
        files.forEach(machine.disk()::put);
    }

    /// What ZooKeeper would load.
    Recovered loadAsZooKeeper() {
        FaultyDisk disk = new FaultyDisk();
        contents().forEach((file, content) -> {
            if (isZooKeepers(nameOf(file))) {
                disk.put(file, content);
            }
        });
        return new DiskCopy(disk, world.setting().storage()).recover();
    }

    Survivor openToRecover() {
        machine.disk().restartProcess();
        return Survivor.open(machine.disk(), DATA, LOGS, world.setting().storage(), TtlForms.MARKED);
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }
}
