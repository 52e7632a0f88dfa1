package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.KeeperAssertions.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Mode;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;

/// `skipACL` and the operator's own schemes, as seen by ZooKeeper's client.
final class AuthTest extends OnTestbed {

    private static final String OWN_CLASSES =
            Archive.TARGET.resolve("test-classes").toAbsolutePath().toString();

    private static void create(ZooKeeper zk, String path, List<ACL> acl) throws Exception {
        String _ = zk.create(path, new byte[0], acl, CreateMode.PERSISTENT);
    }

    @Test
    void skippingAclsOpensEverything() throws Exception {
        Member server = testbed.standalone(Flavor.underTest(), Map.of("skipACL", "yes"));
        try (StockClient owner = StockClient.connect(server);
                StockClient stranger = StockClient.connect(server)) {
            owner.zk().addAuthInfo("digest", "alice:pw".getBytes(UTF_8));
            create(owner.zk(), "/a", Ids.CREATOR_ALL_ACL);
            assertThat(stranger.zk().setData("/a", new byte[0], 0).getVersion()).isEqualTo(1);
            assertThat(stranger.zk().setACL("/a", Ids.OPEN_ACL_UNSAFE, 0).getAversion())
                    .isEqualTo(1);
            assertFails(Code.INVALIDACL, () -> create(stranger.zk(), "/b", Ids.CREATOR_ALL_ACL));
        }
    }

    /// Only Quorate has this interface. An operator would put the scheme's jar next to the server's jars.
    @Test
    void anOperatorsOwnSchemeIsLoadedFromTheClassPath() throws Exception {
        Member server = configured(Map.of("authProvider.1", WatchwordScheme.class.getName()));
        server.startWith("CLASSPATH", OWN_CLASSES);
        server.awaitServing();
        try (StockClient owner = StockClient.connect(server);
                StockClient stranger = StockClient.connect(server)) {
            owner.zk().addAuthInfo("watchword", "alice says open".getBytes(UTF_8));
            create(owner.zk(), "/mine", Ids.CREATOR_ALL_ACL);
            assertThat(owner.zk().getACL("/mine", null))
                    .containsExactly(new ACL(Perms.ALL, new Id("watchword", "alice")));
            assertFails(Code.NOAUTH, () -> stranger.zk().getData("/mine", false, null));
            stranger.zk().addAuthInfo("watchword", "eve says please".getBytes(UTF_8));
            stranger.awaitEvent(KeeperState.AuthFailed);
        }
    }

    private Member configured(Map<String, String> settings) {
        return testbed.ensemble(List.of(Flavor.QUORATE), settings).member(1);
    }

    /// With and without ZooKeeper's jar, which may be left on the class path after a migration.
    @Test
    void aSchemeForApachesServerIsLeftOutAndTheLogSaysWhy() throws Exception {
        String apacheJar = Path.of(ZooKeeper.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
        writeProviderForApache("com.example.Provider");
        for (String classPath :
                List.of(testbed.directory().toString(), testbed.directory() + File.pathSeparator + apacheJar)) {
            Member server = configured(Map.of("authProvider.1", "com.example.Provider"));
            server.startWith("CLASSPATH", classPath);
            assertThat(server.awaitServing()).isEqualTo(Mode.STANDALONE);
            assertThat(String.join("\n", server.logLines()))
                    .contains("implements Apache ZooKeeper's AuthenticationProvider")
                    .contains("io.quorate.auth.Scheme");
            server.stop();
        }
    }

    /// The class is never called, so it has only a constructor.
    private void writeProviderForApache(String name) throws IOException {
        byte[] bytes = ClassFile.of()
                .build(
                        ClassDesc.of(name),
                        builder -> builder.withFlags(AccessFlag.PUBLIC)
                                .withInterfaceSymbols(
                                        ClassDesc.of("org.apache.zookeeper.server.auth.AuthenticationProvider"))
                                .withMethodBody(
                                        ConstantDescs.INIT_NAME,
                                        ConstantDescs.MTD_void,
                                        ClassFile.ACC_PUBLIC,
                                        code -> code.aload(0)
                                                .invokespecial(
                                                        ConstantDescs.CD_Object,
                                                        ConstantDescs.INIT_NAME,
                                                        ConstantDescs.MTD_void)
                                                .return_()));
        Path file = testbed.directory().resolve(name.replace('.', '/') + ".class");
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }
}
