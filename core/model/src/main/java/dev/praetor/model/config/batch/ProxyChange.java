package dev.praetor.model.config.batch;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes to one proxy's Envoy configuration.
 *
 * @param service the service of a sidecar, or the name of a gateway
 * @param problems errors in its configuration that the write would introduce
 */
@GoStruct("ProxyChange")
public record ProxyChange(
        String node,
        @Key("ID") String id,
        String service,
        @OmitEmpty @Nullable List<ResourceChange> resources,
        @OmitEmpty @Nullable List<String> problems) {}
