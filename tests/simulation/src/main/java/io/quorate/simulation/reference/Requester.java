package io.quorate.simulation.reference;

import io.quorate.model.Identity;
import io.quorate.model.SessionId;
import java.util.List;

/// The session of a request, and the connection's identities when the server read the request.
public record Requester(SessionId session, List<Identity> identities) {}
