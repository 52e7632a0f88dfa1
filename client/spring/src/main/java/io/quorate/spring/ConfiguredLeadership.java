package io.quorate.spring;

import io.quorate.client.Coordinator;
import jakarta.annotation.Priority;

/// The bean of `quorate.leadership.path`. Among several, Spring injects it unless a name, a qualifier or `@Primary`
/// chooses another. As a primary bean itself, it would also replace those that are chosen by name.
@Priority(0)
final class ConfiguredLeadership extends Leadership {
    ConfiguredLeadership(Coordinator coordinator, String path, String id) {
        super(coordinator, path, id);
    }
}
