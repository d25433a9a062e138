package dev.praetor.gossip.serf.message;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import org.jspecify.annotations.Nullable;

/** The payload of a keyring query. */
@GoStruct("serf.keyRequest")
public record KeyRequest(@Nullable Bytes key) {}
