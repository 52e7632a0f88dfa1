package io.quorate.sasl;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class JaasFileTest {
    private static final String PROPERTY = "java.security.auth.login.config";
    private static final String START = "Server {\r\n any.DigestLoginModule required\r\n ";

    private Path file;

    @BeforeEach
    void nameFile(@TempDir Path directory) {
        file = directory.resolve("jaas.conf");
        System.setProperty(PROPERTY, file.toString());
        Configuration.setConfiguration(null);
    }

    @AfterEach
    void forgetFile() {
        System.clearProperty(PROPERTY);
        Configuration.setConfiguration(null);
    }

    private static Login login() throws LoginFailure {
        return Login.of("Server", Login.Renewal.USUAL, _ -> {});
    }

    private void write(String options) throws IOException {
        Files.writeString(file, START + options + ";\r\n};\r\n");
    }

    private static void assertRefused(String cause) {
        assertThatThrownBy(JaasFileTest::login)
                .hasMessageContaining(cause)
                .hasNoCause()
                .message()
                .doesNotContainIgnoringCase("sesame");
    }

    @ParameterizedTest
    @ValueSource(strings = {"any.DigestLoginModule", "io.quorate.sasl.VaultModule"})
    void aByteOrderMarkIsNoPartOfTheFirstSection(String module) throws Exception {
        Files.writeString(file, "\uFEFFServer { " + module + " required user_a=\"b\"; };");

        assertThat(login().passwordOf("a")).isEqualTo("b");
    }

    @Test
    void anyPasswordCanBeWritten() throws Exception {
        write("\"user_a@b\"=\"${quorate.dollar}{x} $ \\\\ \\\" \\n \u00e4\"");

        assertThat(login().passwordOf("a@b")).isEqualTo("${x} $ \\ \" \n \u00e4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user_a="${sesame}"        | write ${quorate.dollar}{
            user_a=sesame@1           | line 3
            user_a="x"sesame"y"       | line 3
            user_a="sesame            | it ends within a section
            ; other.Module "sesame"   | is not followed by required
            user_a="b" \u00a0 sesame=c | non-breaking spaces
            """)
    void anErrorNamesItsCauseAndQuotesNothing(String options, String cause) throws IOException {
        Files.writeString(file, START + options + (cause.contains("ends") ? "" : ";\n};"));

        assertRefused(cause);
    }

    @Test
    void aFileThatJavaCannotReadIsRefusedWithItsCause() throws IOException {
        assertRefused("it does not exist");
        Files.writeString(file, "\uFEFF" + START + "user_a=sesame; };", UTF_16LE);
        assertRefused("UTF-16");
        Files.writeString(file, "\uFEFF// sesame\n" + START + "; };");
        assertRefused("byte-order mark");
    }

    @Test
    void aReloadChangesAndRemovesUsers() throws Exception {
        write("user_a=one user_b=two");
        Login login = login();
        assertThat(login.reload()).isFalse();

        write("user_a=three");

        assertThat(login.reload()).isTrue();
        assertThat(login.passwordOf("a")).isEqualTo("three");
        assertThat(login.passwordOf("b")).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "'', There is no section Server",
        "Server {, it ends within a section",
        "Server { com.sun.security.auth.module.Krb5LoginModule required; };, needs a restart"
    })
    void aReloadThatCannotTakeEffectChangesNothing(String text, String cause) throws Exception {
        write("user_a=one");
        Login login = login();
        Files.writeString(file, text);

        assertThatThrownBy(login::reload).hasMessageContaining(cause);

        assertThat(login.passwordOf("a")).isEqualTo("one");
        assertThat(Login.mechanismOf("Server")).isEqualTo(Mechanism.DIGEST_MD5);
    }
}
