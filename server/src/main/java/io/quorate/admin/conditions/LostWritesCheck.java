package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Whether this server keeps committed writes that the ensemble has lost. It lasts until the files are removed.
public record LostWritesCheck(Supplier<@Nullable String> keptFiles) implements ConditionCheck {

    @Override
    public List<Condition> evaluate() {
        String files = keptFiles.get();
        if (files == null) {
            return List.of();
        }
        return List.of(ConditionKind.WRITES_LOST
                .with(
                        Sentence.of("The ensemble has lost acknowledged writes, which this server has kept aside."),
                        Sentence.of(
                                "Read them with quorate log, and repeat those that you need. Then move the kept files out of the data directories."))
                .withDetail(Sentence.of("Files: %s.", files)));
    }
}
