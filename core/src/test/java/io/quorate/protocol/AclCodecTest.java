package io.quorate.protocol;

import static io.quorate.protocol.Bytes.assertMalformed;
import static io.quorate.protocol.Bytes.hex;
import static io.quorate.protocol.Bytes.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The open ACL is read and written as a whole, and must not be confused with similar ones.
class AclCodecTest {
    private static final byte[] OPEN = hex("00000001 0000001f 00000005 776f726c64 00000006 616e796f6e65");

    @Test
    void theOpenAclIsReadWithoutACopy() {
        JuteReader in = new JuteReader(written(out -> {
            AclCodec.write(Acl.OPEN, out);
            out.writeInt(7);
        }));

        assertThat(written(out -> AclCodec.write(Acl.OPEN, out))).isEqualTo(OPEN);
        assertThat(AclCodec.readStored(in, List.of())).isSameAs(Acl.OPEN);
        assertThat(in.readInt()).isEqualTo(7);
        assertThat(AclCodec.readRequested(new JuteReader(OPEN))).isEqualTo(Acl.OPEN);
    }

    @Test
    void similarAclsStayAsTheyAre() {
        List<List<Acl>> similar = List.of(
                Acl.READ_ONLY,
                List.of(new Acl(Acl.ALL, new Identity("world", "anyonE"))),
                List.of(new Acl(Acl.ALL, new Identity("world", "anyone2"))),
                List.of(Acl.OPEN.getFirst(), Acl.READ_ONLY.getFirst()));

        for (List<Acl> acl : similar) {
            byte[] bytes = written(out -> AclCodec.write(acl, out));

            assertThat(AclCodec.readStored(new JuteReader(bytes), List.of())).isEqualTo(acl);
            assertThat(AclCodec.readRequested(new JuteReader(bytes))).isEqualTo(acl);
        }
    }

    /// The array of a reader is reused, and may hold the rest of an earlier request.
    @Test
    void bytesBeyondTheRecordDoNotCompleteTheOpenAcl() {
        assertMalformed(() -> AclCodec.readRequested(new JuteReader(OPEN, 0, OPEN.length - 1)));
    }
}
