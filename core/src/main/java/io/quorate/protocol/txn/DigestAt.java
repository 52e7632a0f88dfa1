package io.quorate.protocol.txn;

import io.quorate.model.Zxid;

/// The digest of the tree right after the txn `zxid`.
public record DigestAt(Zxid zxid, TxnDigest digest) {}
