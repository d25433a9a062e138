package dev.praetor.model.heartbeat;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.time.Duration;

/** Tells the servers that a client agent, with or without gossip, is about to restart. */
@GoStruct("RestartNotice")
public record RestartNotice(
        String datacenter,
        String node,
        @Key("ID") String id,
        @Inline WriteRequest writeRequest) implements AddressedWrite {

    /** How long after the notice the agent's failure has no effect on the catalog. */
    public static final Duration WINDOW = Duration.ofSeconds(30);
}
