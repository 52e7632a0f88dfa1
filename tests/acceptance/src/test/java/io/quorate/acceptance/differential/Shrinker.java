package io.quorate.acceptance.differential;

import io.quorate.acceptance.load.Parallel;
import java.util.ArrayList;
import java.util.List;

/// Shortens a script while it still shows a difference: removes steps, in halves down to single ones, then single
/// requests.
final class Shrinker {
    private static final int MAX_ATTEMPTS = 150;

    private final Parallel.Step<Script, Boolean> stillDiffers;
    private Script best;
    private int attempts;

    private Shrinker(Script script, Parallel.Step<Script, Boolean> stillDiffers) {
        this.best = script;
        this.stillDiffers = stillDiffers;
    }

    static Script shrink(Script script, Parallel.Step<Script, Boolean> stillDiffers) throws Exception {
        var shrinker = new Shrinker(script, stillDiffers);
        shrinker.dropSteps();
        shrinker.dropRequests();
        return shrinker.best;
    }

    private void dropSteps() throws Exception {
        for (int length = Math.max(1, best.steps().size() / 2); length >= 1; length /= 2) {
            for (int from = best.steps().size() - length; from >= 0; from -= length) {
                int end = Math.min(from + length, best.steps().size());
                if (from < end) {
                    List<Step> fewer = new ArrayList<>(best.steps());
                    fewer.subList(from, end).clear();
                    attempt(fewer);
                }
            }
        }
    }

    private void dropRequests() throws Exception {
        for (int i = 0; i < best.steps().size(); i++) {
            for (int j = 0;
                    best.steps().get(i) instanceof Step.Send(int session, List<Frame> frames)
                            && frames.size() > 1
                            && j < frames.size(); ) {
                List<Frame> fewerFrames = new ArrayList<>(frames);
                Frame _ = fewerFrames.remove(j);
                List<Step> changed = new ArrayList<>(best.steps());
                changed.set(i, new Step.Send(session, List.copyOf(fewerFrames)));
                if (!attempt(changed)) {
                    j++;
                }
            }
        }
    }

    private boolean attempt(List<Step> steps) throws Exception {
        if (steps.isEmpty() || ++attempts > MAX_ATTEMPTS) {
            return false;
        }
        Script shorter = best.with(steps);
        if (!stillDiffers.apply(shorter)) {
            return false;
        }
        best = shorter;
        return true;
    }
}
