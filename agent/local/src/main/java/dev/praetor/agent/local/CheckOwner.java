package dev.praetor.agent.local;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * The file in {@code data_dir/check-owners} that identifies a check with a custom ID if its own file is damaged.
 *
 * @param serviceId empty for a node check
 */
@GoStruct(value = "checkOwner", lenient = true)
public record CheckOwner(
        @Key("CheckID") String checkId, @Key("ServiceID") String serviceId) {}
