package dev.praetor.model.request;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * The header of an RPC response (wire-rpc.md section 3).
 *
 * @param serviceMethod the method name from the request
 * @param seq the sequence number from the request
 * @param error empty on success; on failure the body is an empty map
 */
@GoStruct("Response")
public record ResponseHeader(String serviceMethod, @Unsigned long seq, String error) {}
