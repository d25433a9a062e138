package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * Names a service or check that a token with {@code node:write} may remove, but not read.
 *
 * @param checkId empty for the service itself
 */
@GoStruct("HiddenEntry")
public record HiddenEntry(
        @Key("ServiceID") String serviceId, @Key("CheckID") String checkId) {}
