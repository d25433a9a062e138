package dev.praetor.model.request;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * The header of an RPC request (wire-rpc.md section 3).
 *
 * @param serviceMethod the method name, such as {@code KVS.Get}
 * @param seq the client's sequence number, echoed in the response
 */
@GoStruct("Request")
public record RequestHeader(String serviceMethod, @Unsigned long seq) {}
