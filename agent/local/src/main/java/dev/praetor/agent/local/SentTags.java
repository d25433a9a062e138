package dev.praetor.agent.local;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The definition tags last synced to the catalog, persisted for services with {@code EnableTagOverride}. After a
 * restart they distinguish a changed definition, whose tags must be synced, from tags overridden in the catalog, which
 * must be kept.
 */
@GoStruct("sentTags")
public record SentTags(
        @Key("ServiceID") String serviceId, @Nullable List<String> tags) {}
