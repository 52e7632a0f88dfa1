package io.quorate.backport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackportTest {
    private final Path folder;
    private final Path classes;
    private final Path shipped;

    BackportTest(@TempDir Path folder) {
        this.folder = folder;
        classes = folder.resolve("classes");
        shipped = folder.resolve("shipped");
    }

    @Test
    void derivedClassesBehaveLikeTheOriginals() throws Exception {
        compile("Sample", Files.readString(Path.of("src/test/resources/Sample.java")));

        assertThat(backport()).isEmpty();

        Object expected = runSample(true, classes, classes);
        Path java11 = shipped.resolve("META-INF/versions/11");
        assertThat(runSample(true, shipped, shipped)).isEqualTo(expected);
        assertThat(runSample(false, java11, java11)).isEqualTo(expected);
        assertThat(runSample(true, shipped.resolve("META-INF/versions/17"), java11))
                .isEqualTo(expected);
        assertThat(shipped.resolve("META-INF/versions/21/sample/Sample.class"))
                .hasSameBinaryContentAs(classes.resolve("sample/Sample.class"));
        assertThat(ClassFile.of().parse(java11.resolve("sample/Sample.class")).constantPool())
                .as("Java 11 rejects method references to private members of nested classes")
                .noneMatch(entry -> entry instanceof MethodHandleEntry handle
                        && handle.reference().owner().asInternalName().startsWith("sample/Sample$"));
    }

    @Test
    void whatJava11LacksIsNamed() throws IOException {
        compile("Unlisted", "package other; public class Unlisted {}");
        compile("New", """
                package sample;
                class New extends java.util.ArrayList<String> {
                    record A() {}
                    record B() {}
                    java.util.HexFormat onlyDeclared;
                    Object inherited = getFirst();
                    Object constructor = new IndexOutOfBoundsException(1L);
                    Object constant = Character.UnicodeScript.TOTO;
                    Object inferred = java.util.Arrays.asList(new A(), new B());
                    Object own = new other.Unlisted();
                    Runnable reference = java.time.Duration.ZERO::isPositive;
                    int mixed = switch ((Integer) size()) { case 1 -> 0; case Integer other -> other; };
                }
                """);

        assertThat(backport())
                .map(error -> error.replaceAll("sample.New uses (.*), which is not available on Java 11.*", "$1"))
                .containsExactlyInAnyOrder(
                        "java.util.HexFormat",
                        "sample.New.getFirst()",
                        "java.lang.IndexOutOfBoundsException.<init>(long)",
                        "java.lang.Character$UnicodeScript.TOTO",
                        "java.lang.Record",
                        "other.Unlisted",
                        "java.time.Duration.isPositive()",
                        "java.lang.runtime.SwitchBootstraps");
    }

    @Test
    void aSecondRunRemovesOldClassesAndLeavesUnchangedOnes() throws IOException {
        compile("Kept", "package sample; record Kept() {} class Old {}");
        assertThat(backport()).isEmpty();
        Path kept = Files.setLastModifiedTime(shipped.resolve("sample/Kept.class"), FileTime.fromMillis(0));
        Files.delete(classes.resolve("sample/Old.class"));

        assertThat(backport()).isEmpty();

        assertThat(Files.getLastModifiedTime(kept).toMillis()).isZero();
        assertThat(shipped.resolve("sample/Old.class")).doesNotExist();
    }

    private Set<String> backport() throws IOException {
        return Backport.run(List.of("sample"), classes, List.of(), shipped);
    }

    private void compile(String name, String source) throws IOException {
        String file = Files.writeString(folder.resolve(name + ".java"), source).toString();
        String[] arguments = {"--release", "21", "-g", "-cp", classes.toString(), "-d", classes.toString(), file};
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private static Object runSample(boolean hasRecords, Path first, Path second) throws Exception {
        try (var loader = new URLClassLoader(
                new URL[] {first.toUri().toURL(), second.toUri().toURL()})) {
            assertThat(loader.loadClass("sample.Sample$Box").isRecord()).isEqualTo(hasRecords);
            assertThat(loader.loadClass("sample.Sample$Shape").isSealed()).isEqualTo(hasRecords);
            return ((Supplier<?>)
                            loader.loadClass("sample.Sample").getConstructor().newInstance())
                    .get();
        }
    }
}
