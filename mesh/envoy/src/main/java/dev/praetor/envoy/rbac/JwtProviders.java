package dev.praetor.envoy.rbac;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.IntentionJWTProvider;
import dev.praetor.model.config.intention.IntentionJWTRequirement;
import dev.praetor.model.config.intention.JSONWebKeySet;
import dev.praetor.model.config.intention.JWKSRetryPolicy;
import dev.praetor.model.config.intention.JWTForwardingConfig;
import dev.praetor.model.config.intention.JWTLocation;
import dev.praetor.model.config.intention.JWTLocationHeader;
import dev.praetor.model.config.intention.JWTProviderConfigEntry;
import dev.praetor.model.config.intention.LocalJWKS;
import dev.praetor.model.config.intention.RemoteJWKS;
import dev.praetor.model.config.intention.RetryPolicyBackOff;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code jwt-provider} config entries by name. The JWT filter only verifies tokens and stores their payloads; the
 * RBAC filter decides. A requirement that names an unknown or {@linkplain JwtProviderCheck invalid} provider is never
 * met.
 */
record JwtProviders(Map<String, JWTProviderConfigEntry> byName) {
    private static final String FILTER = "envoy.filters.http.jwt_authn";

    static JwtProviders read(Reader reader) {
        Map<String, JWTProviderConfigEntry> byName = new TreeMap<>();
        for (ConfigEntry entry : reader.get(new Input.Entries(JWTProviderConfigEntry.KIND))) {
            JWTProviderConfigEntry provider = (JWTProviderConfigEntry) entry;
            try {
                JwtProviderCheck.check(provider);
                byName.put(entry.name(), provider);
            } catch (UnavailableException invalid) {
                // JwksClusters reports it.
            }
        }
        return new JwtProviders(byName);
    }

    private static boolean isRequired(@Nullable IntentionJWTRequirement requirement) {
        return !alternatives(requirement).isEmpty();
    }

    static List<String> namedBy(List<IntentionRule> rules) {
        return rules.stream()
                .flatMap(rule -> Stream.concat(
                        rule.permissions().stream().flatMap(permission -> alternatives(permission.jwt()).stream()),
                        alternatives(rule.jwt()).stream()))
                .map(IntentionJWTProvider::name)
                .distinct()
                .toList();
    }

    private static List<IntentionJWTProvider> alternatives(@Nullable IntentionJWTRequirement requirement) {
        return requirement == null ? List.of() : Lists.orEmpty(requirement.providers());
    }

    /** Returns the RBAC condition that a request meets a requirement, if there is one. */
    Optional<Message> condition(@Nullable IntentionJWTRequirement requirement, Logic logic) {
        if (!isRequired(requirement)) {
            return Optional.empty();
        }
        List<Message> accepted = new ArrayList<>();
        for (IntentionJWTProvider expected : alternatives(requirement)) {
            JWTProviderConfigEntry provider = byName.get(expected.name());
            // Envoy rejects an empty key, so such a claim is never met.
            boolean checkable = Lists.orEmpty(expected.verifyClaims()).stream()
                    .noneMatch(claim -> Lists.orEmpty(claim.path()).contains(""));
            if (provider != null && checkable) {
                List<Message> claims = Lists.orEmpty(expected.verifyClaims()).stream()
                        .map(claim -> claim(provider, Lists.orEmpty(claim.path()), claim.value()))
                        .toList();
                accepted.add(
                        claims.isEmpty() ? verified(provider) : logic.and(verified(provider), logic.allOf(claims)));
            }
        }
        return Optional.of(logic.anyOf(accepted));
    }

    private static Message verified(JWTProviderConfigEntry provider) {
        return provider.issuer().isEmpty()
                ? payload(provider, List.of(), Message.of("present_match", true))
                : claim(provider, List.of("iss"), provider.issuer());
    }

    private static Message claim(JWTProviderConfigEntry provider, List<String> path, String value) {
        return payload(provider, path, Message.of("string_match.exact", value));
    }

    private static Message payload(JWTProviderConfigEntry provider, List<String> path, Message matcher) {
        List<Message> segments = Stream.concat(Stream.of(payloadKey(provider)), path.stream())
                .map(key -> Message.of("key", key))
                .toList();
        return Message.of(
                "metadata", Message.of("filter", FILTER).with("path", segments).with("value", matcher));
    }

    private static String payloadKey(JWTProviderConfigEntry provider) {
        return "jwt_payload_" + provider.name();
    }

    /** Returns the filter that verifies the tokens of the providers that the intentions name, if they name any. */
    Optional<Message> filter(List<IntentionRule> rules) {
        Map<String, Message> providers = new TreeMap<>();
        List<Message> requirements = new ArrayList<>();
        for (String name : namedBy(rules)) {
            JWTProviderConfigEntry provider = byName.get(name);
            if (provider != null) {
                providers.put(name, provider(provider));
                requirements.add(Message.of(
                        "requires_any.requirements",
                        List.of(
                                Message.of("provider_name", name),
                                Message.of("allow_missing_or_failed", Message.EMPTY))));
            }
        }
        if (providers.isEmpty()) {
            return Optional.empty();
        }
        Message requires = requirements.size() == 1
                ? requirements.getFirst()
                : Message.of("requires_all.requirements", requirements);
        return Optional.of(ListenerOptions.filter(
                FILTER,
                Message.any("envoy.extensions.filters.http.jwt_authn.v3.JwtAuthentication")
                        .with("providers", providers)
                        .with(
                                "rules",
                                List.of(Message.of("match", Routes.MATCH_ALL).with("requires", requires)))));
    }

    private static Message provider(JWTProviderConfigEntry entry) {
        Message provider = keySet(entry)
                .withAll(locations(Lists.orEmpty(entry.locations())))
                .with("issuer", entry.issuer())
                .with("audiences", entry.audiences())
                // Envoy reads 0 as its default of 60 seconds.
                .withIf(entry.clockSkewSeconds() != 0, "clock_skew_seconds", Math.max(1, entry.clockSkewSeconds()))
                .with("payload_in_metadata", payloadKey(entry));
        JWTForwardingConfig forwarding = entry.forwarding();
        return forwarding == null
                ? provider
                : provider.with("forward_payload_header", forwarding.headerName())
                        .with("pad_forward_payload_header", forwarding.padForwardPayloadHeader());
    }

    private static Message locations(List<JWTLocation> locations) {
        List<Message> headers = new ArrayList<>();
        List<String> parameters = new ArrayList<>();
        List<String> cookies = new ArrayList<>();
        boolean forward = false;
        for (JWTLocation location : locations) {
            JWTLocationHeader header = location.header();
            if (header != null) {
                headers.add(Message.of("name", header.name()).with("value_prefix", header.valuePrefix()));
                forward |= header.forward();
            } else if (location.queryParam() != null) {
                parameters.add(location.queryParam().name());
            } else if (location.cookie() != null) {
                cookies.add(location.cookie().name());
            }
        }
        return Message.of("from_headers", headers)
                .with("from_params", parameters)
                .with("from_cookies", cookies)
                .with("forward", forward);
    }

    private static Message keySet(JWTProviderConfigEntry entry) {
        JSONWebKeySet keys = entry.jsonWebKeySet();
        if (keys != null && keys.remote() != null) {
            return Message.of("remote_jwks", remoteKeySet(entry.name(), keys.remote()));
        }
        LocalJWKS local = keys == null ? null : keys.local();
        if (local == null) {
            throw UnavailableException.failed("JWT provider " + GoQuote.quote(entry.name()) + " has no JSONWebKeySet");
        }
        if (!local.filename().isEmpty()) {
            return Message.of("local_jwks.filename", local.filename());
        }
        try {
            byte[] json =
                    Base64.getDecoder().decode(local.jwks().replace("\n", "").replace("\r", ""));
            return Message.of("local_jwks.inline_string", new String(json, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw UnavailableException.failed(
                    "the JWKS of JWT provider " + GoQuote.quote(entry.name()) + " is not valid Base64");
        }
    }

    private static Message remoteKeySet(String provider, RemoteJWKS remote) {
        Message keys = Message.of("http_uri.uri", remote.uri())
                .with("http_uri.cluster", JwksClusters.name(provider))
                .with("http_uri.timeout", Duration.ofMillis(Math.max(0, remote.requestTimeoutMs())))
                .with("async_fetch.fast_listener", remote.fetchAsynchronously())
                .with("cache_duration", EnvoyRanges.positive(remote.cacheDuration()));
        JWKSRetryPolicy retries = remote.retryPolicy();
        if (retries != null) {
            keys = keys.with("retry_policy.num_retries", Math.max(0, retries.numRetries()));
            if (retries.retryPolicyBackOff() instanceof RetryPolicyBackOff(Duration base, Duration max)
                    && base.isPositive()) {
                keys = keys.with("retry_policy.retry_back_off.base_interval", EnvoyRanges.positive(base))
                        .with("retry_policy.retry_back_off.max_interval", EnvoyRanges.positive(max));
            }
        }
        return keys;
    }
}
