package io.quorate.simulation.reference;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The virtual znodes under `/keeper`, from which clients learn which extension operations the leader supports.
final class Features {
    private static final StoredStat TOP = new StoredStat(0, 0, 0, 0, 0, 3, 0, 0, 0);
    private static final List<String> CHILDREN = List.of("api_version", "feature_flags", "max_request_size");

    private Features() {}

    static @Nullable ZnodeVersion find(String path) {
        return switch (path) {
            case "/keeper" -> new ZnodeVersion(path, new byte[0], Acl.READ_ONLY, TOP, CHILDREN);
            case "/keeper/api_version" -> leaf(path, "2".getBytes(US_ASCII));
            case "/keeper/feature_flags" -> leaf(path, new byte[] {(byte) 0b1111_1111, (byte) 0b1111_1110});
            case "/keeper/max_request_size" -> leaf(path, "1048575".getBytes(US_ASCII));
            default -> null;
        };
    }

    /// The number of descendants of a virtual znode.
    static int below(String path) {
        return path.equals("/keeper") ? CHILDREN.size() : 0;
    }

    private static ZnodeVersion leaf(String path, byte[] data) {
        return new ZnodeVersion(path, data, Acl.READ_ONLY, StoredStat.ZERO, List.of());
    }
}
