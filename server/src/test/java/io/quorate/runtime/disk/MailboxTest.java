package io.quorate.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class MailboxTest {
    private final Mailbox<String> mailbox = new Mailbox<>(10, String::length);

    @Test
    void returnsItemsInOrder() {
        mailbox.add(List.of("a", "b"));
        mailbox.add(List.of("c"));

        assertThat(mailbox.take(100)).containsExactly("a", "b", "c");
    }

    @Test
    void takeBlocksAndReturnsTheWholeBatch() throws InterruptedException {
        List<String> taken = new ArrayList<>();
        Thread taker = Thread.ofPlatform().start(() -> taken.addAll(mailbox.take(100)));
        mailbox.add(List.of());
        mailbox.add(List.of("late", "later"));
        taker.join();

        assertThat(taken).containsExactly("late", "later");
    }

    @Test
    void capacityIsFreedWhenEnoughItemsAreTaken() {
        mailbox.add(List.of("012", "345", "678", "9ab", "cde"));
        assertThat(mailbox.take(3)).containsExactly("012");
        assertThat(mailbox.hasRoom()).isFalse();

        assertThat(mailbox.take(4)).containsExactly("345", "678");
        assertThat(mailbox.hasRoom()).isTrue();
    }

    @Test
    void addNeverBlocks() {
        mailbox.add(List.of("0123456789"));
        mailbox.add(List.of("more"));

        assertThat(mailbox.take(100)).hasSize(2);
    }

    @Test
    void queuedItemsCanBeTakenAfterClose() {
        mailbox.add(List.of("last"));
        mailbox.close();
        mailbox.add(List.of("too late"));

        assertThat(mailbox.take(100)).containsExactly("last");
        assertThat(mailbox.take(100)).isEmpty();
    }
}
