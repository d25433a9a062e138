package dev.praetor.model.feature;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain ClusterVersion#names names} of the newest version that one server supports.
 *
 * @param id its node ID, because another server may have taken over its address
 */
@GoStruct("SupportedFeatures")
public record SupportedFeatures(
        @Key("ID") String id, @Nullable List<String> names) {}
