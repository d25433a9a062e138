package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How proxies choose among instances. */
@GoStruct("LoadBalancer")
public record LoadBalancer(
        @OmitEmpty String policy,
        @OmitEmpty @Nullable RingHashConfig ringHashConfig,
        @OmitEmpty @Nullable LeastRequestConfig leastRequestConfig,
        @OmitEmpty @Nullable List<HashPolicy> hashPolicies) {}
