package io.quorate.replica.step;

import io.quorate.model.ControlCharacters;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.protocol.client.WatchEvents;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.replica.Effect;
import io.quorate.replica.Effects;
import io.quorate.zab.election.ElectionOutput;

/// Adds effects to the output of the current step.
public final class Outbox implements ElectionOutput {
    private Effects effects = new Effects();

    @SuppressWarnings("ReferenceEquality") // only the same instance collects for the same caller
    public void collectInto(Effects target) {
        if (effects != target) {
            // For each event, the comparison is cheaper than the collector's write barrier.
            effects = target;
        }
    }

    public void emit(Effect effect) {
        effects.add(effect);
    }

    public WatchEvents watchEvents() {
        return effects.watchEvents();
    }

    /// Control characters are escaped, because the message may quote a client's input.
    public void warn(String message) {
        emit(new Effect.Warning(ControlCharacters.escape(message)));
    }

    @Override
    public void send(ServerId server, ElectionNotification notification) {
        emit(new Effect.SendNotification(server, notification));
    }

    @Override
    public void explain(Sentence sentence) {
        emit(new Effect.ElectionProgress(sentence));
    }
}
