package io.quorate.acceptance.harness;

import io.quorate.harness.FlushFaults;

/// The faulty disk of a member, with a library that is preloaded into its process.
public final class HangingDisk extends FlushFaults {
    /// Takes effect at the next start of `member`.
    public HangingDisk(Member member) {
        super(member.directory());
        preloadEnvironment().forEach(member::setEnvironment);
        member.attach(this);
    }
}
