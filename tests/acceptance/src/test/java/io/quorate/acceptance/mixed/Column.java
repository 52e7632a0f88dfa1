package io.quorate.acceptance.mixed;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.APACHE_3_8;
import static io.quorate.acceptance.harness.Flavor.APACHE_3_9;
import static io.quorate.acceptance.harness.Flavor.QUORATE;

import io.quorate.acceptance.harness.Flavor;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The columns of `docs/compatibility.md`.
enum Column {
    ALONE("Quorate alone", QUORATE, QUORATE),
    LEADING("Quorate leads 3.10", QUORATE, APACHE),
    FOLLOWING("3.10 leads Quorate", APACHE, QUORATE),
    LEADING_3_9("Quorate leads 3.9", QUORATE, APACHE_3_9),
    FOLLOWING_3_9("3.9 leads Quorate", APACHE_3_9, QUORATE),
    LEADING_3_8("Quorate leads 3.8", QUORATE, APACHE_3_8),
    FOLLOWING_3_8("3.8 leads Quorate", APACHE_3_8, QUORATE),
    FROM_APACHE("Quorate reads ZooKeeper's files", APACHE, QUORATE),
    TO_APACHE("ZooKeeper reads Quorate's files", QUORATE, APACHE);

    private final String title;
    private final Flavor leader;
    private final Flavor followers;

    /// @param leader for a directory, the flavor that wrote it
    /// @param followers for a directory, the flavor that starts on it
    Column(String title, Flavor leader, Flavor followers) {
        this.title = title;
        this.leader = leader;
        this.followers = followers;
    }

    /// The flavors of three servers. Server 3 will lead.
    List<Flavor> three() {
        return List.of(followers, followers, leader);
    }

    String title() {
        return title;
    }

    /// Whether the ZooKeeper servers are older than the newest release.
    boolean isOlder() {
        return Stream.of(leader, followers).anyMatch(Set.of(APACHE_3_8, APACHE_3_9)::contains);
    }

    Flavor leader() {
        return leader;
    }

    Flavor followers() {
        return followers;
    }
}
