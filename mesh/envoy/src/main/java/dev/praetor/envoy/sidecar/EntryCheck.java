package dev.praetor.envoy.sidecar;

import dev.praetor.base.Lists;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.envoy.common.AccessLogs;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.ConfigValues;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.TlsLimits;
import dev.praetor.envoy.extension.Extensions;
import dev.praetor.envoy.inbound.ExposedPaths;
import dev.praetor.envoy.outbound.ChainRoutes;
import dev.praetor.envoy.outbound.RouteCheck;
import dev.praetor.envoy.rbac.JwtProviderCheck;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.EncodingException;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.Meter;
import dev.praetor.envoy.type.UserJson;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.ExposeConfig;
import dev.praetor.model.catalog.TransparentProxyConfig;
import dev.praetor.model.config.chain.ServiceRoute;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplit;
import dev.praetor.model.config.chain.ServiceSplitBuilder;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.MeshTLSConfig;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.UpstreamConfig;
import dev.praetor.model.config.entry.UpstreamConfiguration;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.intention.JWTProviderConfigEntry;
import dev.praetor.model.config.rule.StoredParts;
import dev.praetor.model.wire.Codecs;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the settings in a config entry that no proxy could use. */
public final class EntryCheck {
    private static final Pattern POSITION = Pattern.compile("\\[\\d+]");

    /** @param value the invalid setting, which the message may omit */
    private record Mistake(String message, @Nullable Object value) {
        Mistake withoutPosition() {
            return new Mistake(POSITION.matcher(message).replaceAll(""), value);
        }
    }

    private final List<Mistake> errors = new ArrayList<>();

    private EntryCheck() {}

    /** Returns one message for each invalid setting. */
    public static List<String> errors(ConfigEntry entry) {
        return errors(entry, null);
    }

    /** Returns one message for each invalid setting that an update adds to the stored entry. */
    public static List<String> errors(ConfigEntry entry, @Nullable ConfigEntry stored) {
        if (entry instanceof ServiceRouterConfigEntry router) {
            List<ServiceRoute> before =
                    stored instanceof ServiceRouterConfigEntry old ? Lists.orEmpty(old.routes()) : List.of();
            return routes(
                    "Routes",
                    Lists.orEmpty(router.routes()),
                    new StoredParts<>(before, route -> route),
                    ChainRoutes::route);
        }
        if (entry instanceof ServiceSplitterConfigEntry splitter) {
            List<ServiceSplit> before =
                    stored instanceof ServiceSplitterConfigEntry old ? Lists.orEmpty(old.splits()) : List.of();
            return routes(
                    "Splits",
                    Lists.orEmpty(splitter.splits()),
                    new StoredParts<>(
                            before,
                            split -> ServiceSplitBuilder.from(split).weight(0).build()),
                    split -> ChainRoutes.headers("request", split.requestHeaders())
                            .withAll(ChainRoutes.headers("response", split.responseHeaders())));
        }
        List<Mistake> mistakes = mistakes(entry);
        if (stored != null && !mistakes.isEmpty()) {
            mistakes.removeIf(new StoredParts<>(mistakes(stored), Mistake::withoutPosition)::claim);
        }
        return mistakes.stream().map(Mistake::message).toList();
    }

    private static List<Mistake> mistakes(ConfigEntry entry) {
        EntryCheck check = new EntryCheck();
        if (entry instanceof ProxyConfigEntry proxies) {
            check.extensions(proxies.envoyExtensions());
            check.proxyConfig(proxies.config());
            check.listeners(proxies.expose(), proxies.transparentProxy());
            check.attempt("", proxies.accessLogs(), () -> AccessLogs.forFilters(proxies.accessLogs()));
        } else if (entry instanceof ServiceConfigEntry service) {
            check.extensions(service.envoyExtensions());
            check.upstreams(service.upstreamConfig());
            check.listeners(service.expose(), service.transparentProxy());
        } else if (entry instanceof MeshConfigEntry mesh) {
            check.handshake(mesh.tls());
        } else if (entry instanceof JWTProviderConfigEntry provider) {
            JwtProviderCheck.forEachSetting(provider, (value, setting) -> check.attempt("", value, setting));
        } else if (entry instanceof IngressGatewayConfigEntry ingress) {
            Lists.orEmpty(ingress.listeners()).forEach(listener -> check.port("the listener port", listener.port()));
        }
        return check.errors;
    }

    private void listeners(ExposeConfig expose, TransparentProxyConfig transparent) {
        Lists.orEmpty(expose.paths())
                .forEach(path -> attempt("invalid Expose.Paths: ", path, () -> ExposedPaths.check(path)));
        port("TransparentProxy.OutboundListenerPort", transparent.outboundListenerPort());
    }

    private void port(String setting, int port) {
        attempt("", port, () -> Addresses.requirePort(setting, port));
    }

    private void handshake(@Nullable MeshTLSConfig tls) {
        String error = TlsLimits.error(tls);
        if (!error.isEmpty()) {
            errors.add(new Mistake(
                    "proxies cannot connect to each other with TLS.Incoming and TLS.Outgoing: " + error
                            + "; make both directions agree",
                    tls));
        }
    }

    /**
     * Reports only the first error in a new part. The meter bounds the cost of compiling regular expressions. Stored
     * parts charge it first, so that an update cannot grow past the limit.
     */
    private static <T> List<String> routes(
            String field, List<T> parts, StoredParts<T> stored, Function<T, Message> convert) {
        Meter meter = new Meter(Meter.LIMIT);
        Function<Integer, List<Mistake>> checkPart = index -> {
            EntryCheck check = new EntryCheck();
            T part = parts.get(index);
            check.attempt(
                    "invalid " + field + "[" + index + "]: ",
                    part,
                    () -> meter.run(() -> RouteCheck.check(convert.apply(part))));
            return check.errors;
        };
        List<Integer> added = new ArrayList<>();
        for (int index = 0; index < parts.size(); index++) {
            if (!stored.claim(parts.get(index))) {
                added.add(index);
            } else if (!meter.stopped()) {
                var _ = checkPart.apply(index);
            }
        }
        return added.stream()
                .map(checkPart)
                .flatMap(List::stream)
                .limit(1)
                .map(Mistake::message)
                .toList();
    }

    private void extensions(@Nullable List<EnvoyExtension> configured) {
        List<EnvoyExtension> extensions = Lists.orEmpty(configured);
        for (int index = 0; index < extensions.size(); index++) {
            EnvoyExtension extension = extensions.get(index);
            attempt(
                    "invalid EnvoyExtensions[" + index + "][" + extension.name() + "]: ",
                    extension,
                    () -> Extensions.validate(extension));
        }
    }

    private void proxyConfig(@Nullable Map<String, Object> config) {
        if (config == null) {
            return;
        }
        port("Config.bind_port", new ConfigValues(config).read("bind_port", Codecs.INT));
        new TreeMap<>(config).forEach((key, value) -> {
            if (!(value instanceof String json) || json.isEmpty()) {
                return;
            }
            String setting = "Config." + key;
            switch (key.toLowerCase(Locale.ROOT)) {
                case "envoy_public_listener_json" -> resource(ResourceType.LISTENER, setting, json);
                case "envoy_local_cluster_json" -> resource(ResourceType.CLUSTER, setting, json);
                case "envoy_listener_tracing_json" ->
                    attempt("", json, () -> UserJson.parse(setting, json, ListenerOptions.HTTP_MANAGER + ".Tracing"));
                default -> {} // `connect envoy` reports errors in the bootstrap keys.
            }
        });
    }

    private void upstreams(@Nullable UpstreamConfiguration upstreams) {
        if (upstreams == null) {
            return;
        }
        if (upstreams.defaults() != null) {
            upstream("UpstreamConfig.Defaults", upstreams.defaults());
        }
        List<UpstreamConfig> overrides = Lists.orEmpty(upstreams.overrides());
        for (int index = 0; index < overrides.size(); index++) {
            upstream("UpstreamConfig.Overrides[" + index + "]", overrides.get(index));
        }
    }

    private void upstream(String path, UpstreamConfig config) {
        resource(ResourceType.LISTENER, path + ".EnvoyListenerJSON", config.envoyListenerJson());
        resource(ResourceType.CLUSTER, path + ".EnvoyClusterJSON", config.envoyClusterJson());
    }

    private void resource(ResourceType type, String setting, String json) {
        if (!json.isEmpty()) {
            attempt("", json, () -> FixedResource.parse(type, setting, json));
        }
    }

    private void attempt(String prefix, Object value, Runnable check) {
        try {
            check.run();
        } catch (UnavailableException | EncodingException | MemoryLimitException e) {
            errors.add(new Mistake(prefix + e.getMessage(), value));
        }
    }
}
