package io.quorate.runtime.disk;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Fork;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.ChecksummedFile;
import io.quorate.storage.directory.RejoinFiles;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The replica's {@link Fork} in the file `fork`. For the storage thread only.
public record ForkFile(ChecksummedFile file) {
    private static final Logger LOG = LoggerFactory.getLogger(RejoinFiles.class);

    /// A damaged file is removed: it may be of a fork that ended long ago, and must not take an intact server's
    /// vote.
    public Fork read() {
        try {
            String text = file.read();
            return text == null ? Fork.NONE : parse(text);
        } catch (NumberFormatException malformed) {
            LOG.warn("{} is malformed; removing it", file);
        } catch (StorageFailure failure) {
            if (!failure.isDamage()) {
                throw failure;
            }
            LOG.warn("{}; removing it", failure.getMessage());
        }
        file.delete();
        return Fork.NONE;
    }

    /// Returns once the record is durable.
    public void write(Fork fork) {
        if (fork.name() == 0) {
            file.delete();
            return;
        }
        file.write("name " + fork.name() + "\nkind " + fork.kind() + "\nfirstEpoch " + fork.firstEpoch()
                + "\nlastEpoch "
                + fork.lastEpoch() + "\nbaseEpoch " + fork.baseEpoch() + "\nbaseZxid "
                + fork.baseZxid().value()
                + "\nhasBase " + fork.hasBase() + "\nwritten " + fork.written() + "\nopen " + fork.open()
                + "\nlastWrite " + fork.lastWrite().value() + "\n");
    }

    /// A later release may add lines.
    private static Fork parse(String text) {
        Map<String, String> values = new HashMap<>();
        text.lines().map(line -> line.split(" ", 2)).forEach(words -> values.put(words[0], words[words.length - 1]));
        return new Fork(
                number(values, "name"),
                Fork.kindOf(values.getOrDefault("kind", "")),
                number(values, "firstEpoch"),
                number(values, "lastEpoch"),
                number(values, "baseEpoch"),
                new Zxid(number(values, "baseZxid")),
                "true".equals(values.get("hasBase")),
                "true".equals(values.get("written")),
                "true".equals(values.get("open")),
                new Zxid(Long.parseLong(values.getOrDefault("lastWrite", "0"))));
    }

    private static long number(Map<String, String> values, String key) {
        return Long.parseLong(values.getOrDefault(key, ""));
    }
}
