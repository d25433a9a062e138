package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Controls whether one source service may connect.
 *
 * @param action {@code allow} or {@code deny}; empty if there are permissions
 * @param precedence computed by the servers; higher for exact names than for {@code *}
 * @param legacyId the ID used by the legacy intentions API
 */
@GoStruct("SourceIntention")
public record SourceIntention(
        String name,
        @OmitEmpty String action,
        @OmitEmpty @Nullable List<IntentionPermission> permissions,
        int precedence,
        @Key("LegacyID") @OmitEmpty String legacyId,
        String type,
        @OmitEmpty String description,
        @OmitEmpty @Nullable Map<String, String> legacyMeta,
        @OmitEmpty @Nullable Instant legacyCreateTime,
        @OmitEmpty @Nullable Instant legacyUpdateTime,
        @OmitEmpty String peer,
        @OmitEmpty String samenessGroup) {}
