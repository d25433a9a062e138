package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;

/** A log command that stores the trust bundle of the peering with an ID. */
@GoStruct("TrustBundleWrite")
public record TrustBundleWrite(String peeringId, TrustBundle bundle) {}
