package io.quorate.admin.conditions;

import io.quorate.reference.ReferencePage;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// `docs/monitoring.md` has every condition, with its severity and delays.
final class ConditionReferenceTest {
    @Test
    void pageHasEveryCondition() throws IOException {
        Map<String, List<String>> rows = new HashMap<>();
        for (ConditionKind kind : ConditionKind.values()) {
            rows.put(kind.id(), List.of(kind.severity().id(), kind.beginSeconds() + " / " + kind.endSeconds()));
        }
        ReferencePage page = new ReferencePage("monitoring.md");
        page.updateTables("condition", rows);
        page.verify();
    }
}
