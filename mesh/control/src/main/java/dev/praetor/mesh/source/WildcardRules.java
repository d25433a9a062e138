package dev.praetor.mesh.source;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.envoy.input.IntentionRule;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;

/** Lets all services share one copy of each intention with a wildcard destination, while it is in use. Thread-safe. */
final class WildcardRules {

    @GuardedBy("this")
    private final Map<IntentionRule, WeakReference<IntentionRule>> rules = new WeakHashMap<>();

    synchronized IntentionRule share(IntentionRule rule) {
        return rule.destination().equals("*")
                ? Objects.requireNonNullElse(
                        rules.computeIfAbsent(rule, WeakReference::new).get(), rule)
                : rule;
    }
}
