package io.quorate.simulation.reference;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Formats requests, txns and replies deterministically: byte arrays appear with their content, not their
/// identity.
public final class DebugText {
    private static final int SHOWN_BYTES = 24;

    private DebugText() {}

    public static String of(@Nullable Object thing) {
        return switch (thing) {
            case byte[] data -> ofData(data);
            case List<?> list -> list.stream().map(DebugText::of).collect(Collectors.joining(", ", "[", "]"));
            case Record message
            when holdsData(message) ->
                Stream.of(message.getClass().getRecordComponents())
                        .map(part -> part.getName() + "=" + of(Content.value(message, part)))
                        .collect(Collectors.joining(", ", message.getClass().getSimpleName() + "[", "]"));
            case null, default -> String.valueOf(thing);
        };
    }

    /// Records of other packages have a suitable `toString`.
    private static boolean holdsData(Record message) {
        String name = message.getClass().getPackageName();
        return name.startsWith("io.quorate.protocol") || name.equals(DebugText.class.getPackageName());
    }

    private static String ofData(byte[] data) {
        String start = HexFormat.of().formatHex(data, 0, Math.min(data.length, SHOWN_BYTES));
        return data.length <= SHOWN_BYTES ? "0x" + start : "0x" + start + "… (" + data.length + " bytes)";
    }
}
