package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/**
 * Match criteria for a header.
 *
 * @param invert true to match the requests that fail the criteria, and otherwise null
 */
@GoStruct("HTTPHeaderMatch")
public record HTTPHeaderMatch(
        String match,
        String name,
        String value,
        @Addition(json = true) @OmitEmpty @Nullable Boolean invert) {

    public HTTPHeaderMatch {
        invert = Boolean.TRUE.equals(invert) ? true : null;
    }
}
