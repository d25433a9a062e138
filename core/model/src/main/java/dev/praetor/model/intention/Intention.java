package dev.praetor.model.intention;

import dev.praetor.base.Bytes;
import dev.praetor.model.config.intention.IntentionJWTRequirement;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.filter.Filterable;
import dev.praetor.model.filter.NotFilterable;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonFirst;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Controls whether a source service may connect to a destination service.
 *
 * @param id the legacy ID; empty if the intention was written by name
 * @param sourceNamespace always {@code default} outside Consul Enterprise
 * @param sourceName {@code *} for all services
 * @param destinationName {@code *} for all services
 * @param sourcePeer the source's cluster; empty for the local one
 * @param sourceType always {@code consul}
 * @param action {@code allow} or {@code deny}; empty if there are permissions
 * @param permissions per-request rules that replace the action
 * @param precedence the matching intention with the highest value wins
 * @param createdAt set only for intentions with an ID, like the update time and hash
 */
@Filterable
@GoStruct("Intention")
public record Intention(
        @Key("ID") @OmitEmpty String id,
        @OmitEmpty String description,
        @Key("SourceNS") String sourceNamespace,
        String sourceName,
        @Key("DestinationNS") String destinationNamespace,
        String destinationName,
        @OmitEmpty String sourcePartition,
        @OmitEmpty String destinationPartition,
        @OmitEmpty String sourcePeer,
        @OmitEmpty String sourceSamenessGroup,
        String sourceType,
        @OmitEmpty String action,
        @NotFilterable @OmitEmpty @Nullable List<IntentionPermission> permissions,
        @NotFilterable @Key("JWT") @OmitEmpty @Nullable IntentionJWTRequirement jwt,
        @OmitEmpty @Nullable Map<String, String> meta,
        int precedence,
        @NotFilterable @JsonFirst @OmitEmpty Instant createdAt,
        @NotFilterable @JsonFirst @OmitEmpty Instant updatedAt,
        @NotFilterable @OmitEmpty @Nullable Bytes hash,
        @Inline RaftIndex raftIndex) {

    public static final String ALLOW = "allow";
    public static final String DENY = "deny";

    /** The only type of source. */
    public static final String CONSUL = "consul";

    /** The only namespace. */
    public static final String DEFAULT_NAMESPACE = "default";
}
