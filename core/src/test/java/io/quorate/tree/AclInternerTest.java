package io.quorate.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AclInternerTest {
    /// The cache cannot tell which lists are still in use, so it must limit their total size.
    @Test
    void largeAclsAreEvictedSoonerThanSmallOnes() {
        assertThat(after(100, 30).byHash().size()).isEqualTo(101);
        assertThat(after(100, 500_000).byHash().size()).isLessThan(12);
    }

    private static AclInterner after(int lists, int idLength) {
        AclInterner interner = AclInterner.INITIAL;
        for (int i = 0; i < lists; i++) {
            Identity user = new Identity("digest", i + ":" + "x".repeat(idLength));
            interner = interner.with(interner.intern(List.of(new Acl(Acl.READ, user))));
        }
        return interner;
    }
}
