package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The roster and the rejoin marker. For the storage thread only.
public final class RejoinFiles {
    private static final Logger LOG = LoggerFactory.getLogger(RejoinFiles.class);

    public static final String ROSTER = "roster";
    public static final String MARKER = "rejoining";

    /// The marker while files are being set aside, with the number in their new names.
    private static final Pattern SETTING_ASIDE = Pattern.compile("damaged (\\d{1,9})\n");

    private final ChecksummedFile rosterFile;
    private final ChecksummedFile markerFile;
    private volatile RejoinMarker marker = RejoinMarker.NONE;

    RejoinFiles(Disk disk, Path directory) {
        rosterFile = new ChecksummedFile(disk, directory, ROSTER);
        markerFile = new ChecksummedFile(disk, directory, MARKER);
    }

    /// If it exists, this release or a later one has used the directory.
    ChecksummedFile roster() {
        return rosterFile;
    }

    /// Reads the marker. Whatever is not understood counts as {@link RejoinMarker#EMPTY}, which is always safe.
    ///
    /// @return the number of the {@link SetAside} that a crash has interrupted, if any
    OptionalInt loadMarker() {
        String text;
        try {
            text = markerFile.read();
        } catch (StorageFailure failure) {
            if (!failure.isDamage()) {
                throw failure;
            }
            LOG.warn("{}; this server assumes that its history is incomplete", failure.getMessage());
            text = "";
        }
        if (text == null) {
            marker = RejoinMarker.NONE;
            return OptionalInt.empty();
        }
        marker = RejoinMarker.EMPTY;
        for (RejoinMarker known : List.of(RejoinMarker.SUPERSEDED, RejoinMarker.OUTDATED)) {
            if (text.equals(textOf(known))) {
                marker = known;
            }
        }
        Matcher interrupted = SETTING_ASIDE.matcher(text);
        return interrupted.matches() ? OptionalInt.of(Integer.parseInt(interrupted.group(1))) : OptionalInt.empty();
    }

    /// Any thread may ask.
    RejoinMarker marker() {
        return marker;
    }

    void saveMarker(RejoinMarker next) {
        if (next == RejoinMarker.NONE) {
            markerFile.delete();
        } else {
            markerFile.write(textOf(next));
        }
        marker = next;
    }

    void markSettingAside(int number) {
        markerFile.write("damaged " + number + "\n");
        marker = RejoinMarker.EMPTY;
    }

    private static String textOf(RejoinMarker marker) {
        return marker.name().toLowerCase(Locale.ROOT) + "\n";
    }

    List<SmallFile> files() {
        return List.of(rosterFile, markerFile);
    }
}
