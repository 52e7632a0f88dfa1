package io.quorate.runtime.configuration;

import java.util.Locale;

/// What a server does by itself about damaged files and a disk that fills, and how it writes its log.
///
/// @param healsFromPeers whether a server that has lost data rejoins without voting
/// @param checkBytesPerSecond how fast the files are read in the background; 0 for never
/// @param purgesWhenLow whether superfluous files are deleted before the disk is full, even if purging is off
/// @param writesDirectly whether the log may be written with direct I/O
public record DiskGuards(
        boolean healsFromPeers, int checkBytesPerSecond, boolean purgesWhenLow, boolean writesDirectly) {
    public static final DiskGuards DEFAULT = new DiskGuards(true, 256 << 10, true, true);

    static DiskGuards read(ConfigValues values) throws InvalidConfigException {
        return new DiskGuards(
                flag(values, "healFromPeers", DEFAULT.healsFromPeers),
                values.strictProperty(
                        "fileCheckBytesPerSecond",
                        DEFAULT.checkBytesPerSecond,
                        "bytes per second, such as " + DEFAULT.checkBytesPerSecond + ", or 0 for no check"),
                flag(values, "purgeWhenDiskIsLow", DEFAULT.purgesWhenLow),
                flag(values, "directLogWrites", DEFAULT.writesDirectly));
    }

    /// A misspelled value must not switch a guard off.
    private static boolean flag(ConfigValues values, String key, boolean defaultValue) throws InvalidConfigException {
        String value = values.property(key, String.valueOf(defaultValue));
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new InvalidConfigException(ConfigValues.invalidValue(key, value, "true or false"));
        };
    }
}
