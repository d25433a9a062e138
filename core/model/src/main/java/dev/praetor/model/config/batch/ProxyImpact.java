package dev.praetor.model.config.batch;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a write on the sidecars and gateways that the caller may read.
 *
 * @param proxies those whose Envoy configuration would change
 * @param checked the number of proxies that were compared
 * @param skipped the number of proxies that were not compared, because of a limit
 */
@GoStruct("ProxyImpact")
public record ProxyImpact(@Nullable List<ProxyChange> proxies, int checked, int skipped) {}
