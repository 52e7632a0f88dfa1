package io.quorate.zab.election;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;

/// The output of an election: notifications for other servers, and explanations for operators.
public interface ElectionOutput {
    void send(ServerId server, ElectionNotification notification);

    void explain(Sentence sentence);
}
