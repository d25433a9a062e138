package dev.praetor.model.request;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * The header of an RPC request (wire-rpc.md section 3).
 *
 * @param serviceMethod the method name, such as {@code KVS.Get}
 * @param seq the client's sequence number, echoed in the response
 * @param client the IP address of the client on whose behalf a write is forwarded; null if there is none
 * @param node the agent that received the write; null if it is unknown
 */
@GoStruct("Request")
public record RequestHeader(
        String serviceMethod,
        @Unsigned long seq,
        @Addition @Key("PraetorClient") @Nullable String client,
        @Addition @Key("PraetorNode") @Nullable String node) {}
