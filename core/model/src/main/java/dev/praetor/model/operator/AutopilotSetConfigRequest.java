package dev.praetor.model.operator;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Replaces the autopilot settings.
 *
 * @param cas whether the modify index in {@code config} must match the stored one
 */
@GoStruct("AutopilotSetConfigRequest")
public record AutopilotSetConfigRequest(
        String datacenter,
        AutopilotConfig config,
        @Key("CAS") boolean cas,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
