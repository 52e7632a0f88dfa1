package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import io.quorate.replica.fairness.ClientNames;
import java.util.List;

/// The clients that the detail of a condition names.
record ClientList(List<String> names) {
    Sentence sentence() {
        return Sentence.of("Clients: %s.", this);
    }

    ClientList withoutLogins() {
        return new ClientList(names.stream().map(ClientNames::hide).toList());
    }

    @Override
    public String toString() {
        return Amounts.list(names);
    }
}
