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
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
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
import dev.praetor.model.wire.Codecs;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the settings in a config entry that no proxy could use. */
public final class EntryCheck {
    private final List<String> errors = new ArrayList<>();

    private EntryCheck() {}

    /** Returns one message for each invalid setting. */
    public static List<String> errors(ConfigEntry entry) {
        EntryCheck check = new EntryCheck();
        if (entry instanceof ProxyConfigEntry proxies) {
            check.extensions(proxies.envoyExtensions());
            check.proxyConfig(proxies.config());
            check.listeners(proxies.expose(), proxies.transparentProxy());
            check.attempt("", () -> AccessLogs.forFilters(proxies.accessLogs()));
        } else if (entry instanceof ServiceConfigEntry service) {
            check.extensions(service.envoyExtensions());
            check.upstreams(service.upstreamConfig());
            check.listeners(service.expose(), service.transparentProxy());
        } else if (entry instanceof ServiceRouterConfigEntry router) {
            check.routes("Routes", Lists.orEmpty(router.routes()), ChainRoutes::route);
        } else if (entry instanceof ServiceSplitterConfigEntry splitter) {
            check.routes(
                    "Splits",
                    Lists.orEmpty(splitter.splits()),
                    split -> ChainRoutes.headers("request", split.requestHeaders())
                            .withAll(ChainRoutes.headers("response", split.responseHeaders())));
        } else if (entry instanceof MeshConfigEntry mesh) {
            check.handshake(mesh.tls());
        } else if (entry instanceof JWTProviderConfigEntry provider) {
            check.attempt("", () -> JwtProviderCheck.check(provider));
        } else if (entry instanceof IngressGatewayConfigEntry ingress) {
            Lists.orEmpty(ingress.listeners()).forEach(listener -> check.port("the listener port", listener.port()));
        }
        return List.copyOf(check.errors);
    }

    private void listeners(ExposeConfig expose, TransparentProxyConfig transparent) {
        Lists.orEmpty(expose.paths())
                .forEach(path -> attempt("invalid Expose.Paths: ", () -> ExposedPaths.check(path)));
        port("TransparentProxy.OutboundListenerPort", transparent.outboundListenerPort());
    }

    private void port(String setting, int port) {
        attempt("", () -> Addresses.requirePort(setting, port));
    }

    private void handshake(@Nullable MeshTLSConfig tls) {
        String error = TlsLimits.error(tls);
        if (!error.isEmpty()) {
            errors.add("proxies cannot connect to each other with TLS.Incoming and TLS.Outgoing: " + error
                    + "; make both directions agree");
        }
    }

    /** Reports only the first error. The meter bounds the cost of compiling regular expressions. */
    private <T> void routes(String field, List<T> parts, Function<T, Message> convert) {
        Meter meter = new Meter(Meter.LIMIT);
        for (int index = 0; index < parts.size() && errors.isEmpty(); index++) {
            T part = parts.get(index);
            attempt(
                    "invalid " + field + "[" + index + "]: ",
                    () -> meter.run(() -> RouteCheck.check(convert.apply(part))));
        }
    }

    private void extensions(@Nullable List<EnvoyExtension> configured) {
        List<EnvoyExtension> extensions = Lists.orEmpty(configured);
        for (int index = 0; index < extensions.size(); index++) {
            EnvoyExtension extension = extensions.get(index);
            attempt(
                    "invalid EnvoyExtensions[" + index + "][" + extension.name() + "]: ",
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
                    attempt("", () -> UserJson.parse(setting, json, ListenerOptions.HTTP_MANAGER + ".Tracing"));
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
            attempt("", () -> FixedResource.parse(type, setting, json));
        }
    }

    private void attempt(String prefix, Runnable check) {
        try {
            check.run();
        } catch (UnavailableException | EncodingException | MemoryLimitException e) {
            errors.add(prefix + e.getMessage());
        }
    }
}
