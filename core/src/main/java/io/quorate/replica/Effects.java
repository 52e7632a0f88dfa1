package io.quorate.replica;

import java.util.ArrayList;
import java.util.List;

/// Collects the effects of one or more steps, in order.
public final class Effects {
    private List<Effect> all = new ArrayList<>();

    public void add(Effect effect) {
        all.add(effect);
    }

    /// Returns the collected effects and empties this collection.
    public List<Effect> drain() {
        List<Effect> drained = all;
        all = new ArrayList<>(drained.size());
        return drained;
    }
}
