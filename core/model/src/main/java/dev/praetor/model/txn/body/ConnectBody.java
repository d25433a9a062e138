package dev.praetor.model.txn.body;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import org.jspecify.annotations.Nullable;

/** The mesh settings of a service in the request body; accepted but ignored. */
@GoStruct("api.AgentServiceConnect")
record ConnectBody(
        @Key("Native") boolean connectNative, @Nullable Object sidecarService) {}
