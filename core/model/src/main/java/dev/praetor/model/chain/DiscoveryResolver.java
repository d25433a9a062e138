package dev.praetor.model.chain;

import dev.praetor.model.wire.DurationString;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.JsonFirst;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a resolver node.
 *
 * @param isDefault whether the service has no resolver entry, or one without settings
 * @param target a target ID
 */
@GoStruct("DiscoveryResolver")
public record DiscoveryResolver(
        @Key("Default") @OmitEmpty boolean isDefault,
        @JsonFirst @DurationString @OmitEmpty Duration connectTimeout,
        @OmitEmpty Duration requestTimeout,
        @OmitEmpty String target,
        @OmitEmpty @Nullable DiscoveryFailover failover) {}
