package io.quorate.simulation.reference;

import io.quorate.model.Acl;
import io.quorate.model.SessionId;
import io.quorate.model.StoredStat;
import io.quorate.model.ZnodePath;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.protocol.snapshot.ZnodeImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Creates the initial state: the system znodes, or the content of a snapshot.
final class InitialStates {
    /// Unlike other znodes, `/zookeeper/config` has version -1.
    private static final int CONFIG_VERSION = -1;

    private InitialStates() {}

    /// The state of a new server. If there is a configuration, its version becomes the mzxid of
    /// `/zookeeper/config`.
    static VersionStore fresh(byte @Nullable [] config, long configVersion) {
        byte[] nothing = new byte[0];
        StoredStat configStat =
                new StoredStat(0, configVersion, 0, 0, config == null ? 0 : CONFIG_VERSION, 0, CONFIG_VERSION, 0, 0);
        List<ZnodeVersion> entries = List.of(
                new ZnodeVersion("/", nothing, Acl.OPEN, StoredStat.ZERO, List.of("zookeeper")),
                new ZnodeVersion("/zookeeper", nothing, Acl.OPEN, StoredStat.ZERO, List.of("config", "quota")),
                new ZnodeVersion("/zookeeper/quota", nothing, Acl.OPEN, StoredStat.ZERO, List.of()),
                new ZnodeVersion(
                        "/zookeeper/config", config == null ? nothing : config, Acl.READ_ONLY, configStat, List.of()));
        return new VersionStore(Zxid.ZERO.value(), entries, Collections.emptySortedMap());
    }

    static VersionStore of(SnapshotSource snapshot) {
        List<ZnodeImage> images = new ArrayList<>();
        Map<String, List<String>> children = new TreeMap<>();
        Iterator<ZnodeImage> znodes = snapshot.znodes();
        while (znodes.hasNext()) {
            ZnodeImage image = znodes.next();
            images.add(image);
            String path = pathOf(image);
            if (!path.equals(ZnodePath.ROOT)) {
                children.computeIfAbsent(ZnodePath.parent(path), _ -> new ArrayList<>())
                        .add(ZnodePath.name(path));
            }
        }
        List<ZnodeVersion> entries = new ArrayList<>();
        for (ZnodeImage image : images) {
            String path = pathOf(image);
            List<Acl> acl = image.acl() == null ? Acl.OPEN : image.acl();
            List<String> names =
                    children.getOrDefault(path, List.of()).stream().sorted().toList();
            entries.add(new ZnodeVersion(path, image.data(), acl, image.stat(), names));
        }
        SortedMap<SessionId, Integer> sessions = new TreeMap<>();
        snapshot.sessions().forEach(session -> sessions.put(session.getKey(), session.getValue()));
        return new VersionStore(snapshot.zxid().value(), entries, Collections.unmodifiableSortedMap(sessions));
    }

    private static String pathOf(ZnodeImage image) {
        return image.path().isEmpty() ? ZnodePath.ROOT : image.path();
    }
}
