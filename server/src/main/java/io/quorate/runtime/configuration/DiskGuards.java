package io.quorate.runtime.configuration;

/// What a server does by itself about damaged files and a disk that fills, and how it writes its log.
///
/// @param healsFromPeers whether a server that has lost data rejoins without voting
/// @param needsAllVotersFirst whether an empty server votes only when all voters are present
/// @param checkBytesPerSecond how fast the files are read in the background; 0 for never
/// @param purgesWhenLow whether superfluous files are deleted before the disk is full, even if purging is off
/// @param writesDirectly whether the log may be written with direct I/O
public record DiskGuards(
        boolean healsFromPeers,
        boolean needsAllVotersFirst,
        int checkBytesPerSecond,
        boolean purgesWhenLow,
        boolean writesDirectly) {
    static DiskGuards read(ConfigValues values) throws InvalidConfigException {
        boolean heals = values.flag("healFromPeers");
        return new DiskGuards(
                heals,
                needsAllVotersFirst(values, heals),
                values.number("fileCheckBytesPerSecond"),
                values.flag("purgeWhenDiskIsLow"),
                values.flag("directLogWrites"));
    }

    /// Without healing, the servers hold no roll call, so empty ones would wait forever.
    private static boolean needsAllVotersFirst(ConfigValues values, boolean heals) throws InvalidConfigException {
        String value = values.text("firstElection");
        boolean isAll = value.equalsIgnoreCase("all");
        if (!isAll && !value.equalsIgnoreCase("majority")) {
            throw new InvalidConfigException(ConfigValues.invalidValue("firstElection", value));
        }
        if (isAll && !heals) {
            values.warn("firstElection=all has no effect with healFromPeers=false: a majority of empty servers begins a"
                    + " new ensemble. Remove one of the two keys.");
        }
        return isAll && heals;
    }
}
