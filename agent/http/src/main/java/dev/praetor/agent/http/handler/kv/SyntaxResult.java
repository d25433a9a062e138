package dev.praetor.agent.http.handler.kv;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/**
 * The response of {@link KvCheck}. Only an invalid value has a position and a reason.
 *
 * @param format empty if the request names none and the key has no known extension
 */
@GoStruct("SyntaxResult")
public record SyntaxResult(
        String format,
        boolean valid,
        @OmitEmpty long line,
        @OmitEmpty long column,
        @OmitEmpty String reason) {}
