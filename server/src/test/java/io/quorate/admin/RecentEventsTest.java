package io.quorate.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RecentEventsTest {
    private final RecentEvents events = new RecentEvents();

    private List<Object> kinds() {
        return events.fields().stream().map(event -> event.values().get("kind")).toList();
    }

    @Test
    void lostAndRestoredPeersAreRecordedOnce() {
        ServerId other = new ServerId(2);
        events.onPeerLost(other);
        assertThat(kinds()).as("it had not begun").containsExactly("start");

        events.onPeerMessage(other);
        events.onPeerLost(other);
        events.onPeerLost(other);
        events.onPeerMessage(other);
        events.onPeerMessage(other);
        assertThat(kinds()).containsExactly("start", "lost", "back");
    }

    @Test
    void sentencesKeepTheirValuesApart() {
        events.onElectionStep(Sentence.of("follows %s: %s", new ServerId(2), Sentence.of("%d votes", 3)));

        assertThat(Json.of(events.fields().getLast()).replaceAll("\\s", ""))
                .contains("\"text\":\"follows%s:%s\",\"values\":[\"2\",{\"text\":\"%dvotes\",\"values\":[\"3\"]}]");
    }

    @Test
    void numberOfEventsIsBounded() {
        for (int i = 0; i < 1000; i++) {
            events.onElectionStep(Sentence.of("round %d", i));
        }
        assertThat(events.fields()).hasSize(200);
    }
}
