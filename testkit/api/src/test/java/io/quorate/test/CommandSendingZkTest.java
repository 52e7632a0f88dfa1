package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The commands are derived from the methods of {@link Zk}, so a new method needs a command in the test server.
final class CommandSendingZkTest {
    private static final Map<Class<?>, Object> ARGUMENTS = Map.of(
            int.class,
            2,
            long.class,
            -7L,
            double.class,
            0.5,
            Duration.class,
            Duration.ofMillis(3),
            int[].class,
            new int[] {1, 3});

    private final List<String> sent = new ArrayList<>();
    private final Zk zk = CommandSendingZk.of(this::reply, () -> sent.add("(closed)"));

    private String reply(String command) {
        sent.add(command);
        return "1";
    }

    @Test
    void eachMethodSendsItsCommand() throws ReflectiveOperationException {
        for (Method method : Zk.class.getMethods()) {
            if (!Modifier.isStatic(method.getModifiers())) {
                method.invoke(
                        zk,
                        Arrays.stream(method.getParameterTypes())
                                .map(ARGUMENTS::get)
                                .toArray());
            }
        }

        assertThat(sent)
                .containsExactlyInAnyOrder(
                        "connect-string",
                        "connect-string 2",
                        "secure-connect-string",
                        "expire -7",
                        "drop -7",
                        "server-of -7",
                        "cut-off -7",
                        "black-hole -7",
                        "cut-off-unnoticed -7",
                        "delay 3000000ns",
                        "lose 0.5",
                        "lose-requests 0.5",
                        "lose-next-write-reply",
                        "reorder 3000000ns",
                        "slow-disk 3000000ns",
                        "cut",
                        "heal",
                        "leader",
                        "follower",
                        "lag 2",
                        "kill 2",
                        "stop 2",
                        "restart 2",
                        "restart",
                        "partition 1 3",
                        "reset",
                        "advance 3000000ns",
                        "freeze",
                        "seed",
                        "(closed)");
    }

    @Test
    void theMethodsOfObjectSendNothing() {
        assertThat(zk).hasToString("Zk[1]").isNotEqualTo(CommandSendingZk.of(command -> "1", () -> {}));
        assertThat(Map.of(zk, "first", "other", "second")).containsEntry(zk, "first");
        assertThat(sent).containsExactly("connect-string");
    }
}
