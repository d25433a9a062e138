package dev.praetor.envoy.rbac;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.config.rule.PermissionCheck;
import dev.praetor.model.intention.Intention;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A service's intentions without the parts that Envoy would reject. An invalid permission denies every request that
 * reaches it, so the mistake affects neither other sources nor other services on the same listener.
 *
 * @param warnings one for each source with an invalid permission
 */
public record EnforceableIntentions(List<IntentionRule> rules, List<String> warnings) {
    private static final IntentionPermission DENY_ALL = new IntentionPermission(Intention.DENY, null, null);

    /** A longer name fits in no signing request, and its regular expression may be too large for Envoy. */
    private static final int MAX_SOURCE_LENGTH = 64 * 1024;

    static EnforceableIntentions read(Reader reader, String service) {
        PermissionCheck check = new PermissionCheck();
        List<IntentionRule> rules = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (IntentionRule rule : reader.get(new Input.Intentions(service))) {
            if (rule.source().length() > MAX_SOURCE_LENGTH) {
                continue;
            }
            Optional<PermissionCheck.Invalid> invalid = check.firstInvalid(rule.source(), rule.permissions());
            invalid.ifPresent(error ->
                    warnings.add("denying requests to " + GoQuote.quote(service) + " from " + error.message()));
            rules.add(invalid.map(error -> denyingFrom(rule, error.index())).orElse(rule));
        }
        return new EnforceableIntentions(List.copyOf(rules), List.copyOf(warnings));
    }

    private static IntentionRule denyingFrom(IntentionRule rule, int index) {
        return new IntentionRule(
                rule.source(),
                rule.sourcePeer(),
                rule.destination(),
                rule.action(),
                Lists.concat(rule.permissions().subList(0, index), List.of(DENY_ALL)),
                rule.jwt(),
                rule.precedence());
    }

    /** The key of the warnings alone, so that a manifest does not change with the intentions. */
    public record Warnings(String service) implements Derived<List<String>> {
        @Override
        public List<String> compute(Reader reader) {
            try {
                return read(reader, service).warnings();
            } catch (UnavailableException e) {
                return List.of(); // The listener reports this.
            }
        }
    }
}
