package dev.praetor.model.central;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.EnvoyExtensionCodec;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.UpstreamConfig;
import dev.praetor.model.config.entry.UpstreamConfiguration;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A setting that can run code in Envoy: a Lua script, a Wasm plugin, or raw Envoy configuration, which can contain
 * either. Writing one requires {@code mesh:write}.
 *
 * @param name the extension's name, or the key as it was spelled
 * @param value compares equal for equal settings; may contain secrets
 */
public record ProxyCode(String name, Object value) {

    public static Stream<ProxyCode> in(ConnectProxyConfig proxy) {
        return inProxy(
                proxy.envoyExtensions(),
                proxy.config(),
                stream(proxy.upstreams()).flatMap(upstream -> inConfig(upstream.config())));
    }

    /** Returns the code that central configuration adds to a proxy. */
    public static Stream<ProxyCode> in(ServiceConfigResponse defaults) {
        return inProxy(
                defaults.envoyExtensions(),
                defaults.proxyConfig(),
                stream(defaults.upstreamConfigs()).flatMap(upstream -> inConfig(upstream.config())));
    }

    public static Stream<ProxyCode> in(ConfigEntry entry) {
        return switch (entry) {
            case ProxyConfigEntry proxies -> inProxy(proxies.envoyExtensions(), proxies.config(), Stream.empty());
            case ServiceConfigEntry service ->
                inProxy(service.envoyExtensions(), null, inUpstreams(service.upstreamConfig()));
            default -> Stream.empty();
        };
    }

    private static Stream<ProxyCode> inProxy(
            @Nullable List<EnvoyExtension> extensions,
            @Nullable Map<String, Object> config,
            Stream<ProxyCode> inUpstreams) {
        Stream<ProxyCode> inExtensions =
                stream(extensions).filter(ProxyCode::canRunCode).map(ProxyCode::of);
        return Stream.concat(Stream.concat(inExtensions, inConfig(config)), inUpstreams);
    }

    private static Stream<ProxyCode> inUpstreams(@Nullable UpstreamConfiguration upstreams) {
        return upstreams == null
                ? Stream.empty()
                : Stream.concat(Stream.ofNullable(upstreams.defaults()), stream(upstreams.overrides()))
                        .flatMap(ProxyCode::inUpstream);
    }

    private static Stream<ProxyCode> inUpstream(UpstreamConfig upstream) {
        return inConfig(Map.of(
                EscapeHatch.UPSTREAM_LISTENER.key(), upstream.envoyListenerJson(),
                EscapeHatch.UPSTREAM_CLUSTER.key(), upstream.envoyClusterJson()));
    }

    private static Stream<ProxyCode> inConfig(@Nullable Map<String, Object> config) {
        return config == null
                ? Stream.empty()
                : config.entrySet().stream()
                        .filter(each ->
                                each.getValue() != null && !each.getValue().equals(""))
                        .filter(each -> EscapeHatch.isKey(each.getKey()))
                        .sorted(Map.Entry.comparingByKey())
                        .map(each -> new ProxyCode(each.getKey(), each.getValue()));
    }

    /** Lists the harmless extensions, so that a new one is restricted until someone has reviewed it. */
    private static boolean canRunCode(EnvoyExtension extension) {
        return switch (extension.name()) {
            case "builtin/aws/lambda", "builtin/ext-authz", "builtin/otel-access-logging" -> false;
            // An object can be a whole filter chain. A scalar cannot name a filter's configuration.
            case "builtin/property-override" -> hasObjectValue(extension.arguments(), false);
            default -> true;
        };
    }

    /** Searches at every depth, because HCL may wrap any block in a list. The decoders limit the depth. */
    private static boolean hasObjectValue(@Nullable Object node, boolean isValue) {
        return switch (node) {
            case Map<?, ?> map ->
                isValue
                        || map.entrySet().stream()
                                .anyMatch(each -> hasObjectValue(
                                        each.getValue(), "Value".equalsIgnoreCase(String.valueOf(each.getKey()))));
            case List<?> list -> list.stream().anyMatch(each -> hasObjectValue(each, isValue));
            case null, default -> false;
        };
    }

    /** Compares JSON, because a number's Java type depends on its decoder. Merging drops the version constraints. */
    private static ProxyCode of(EnvoyExtension extension) {
        EnvoyExtension merged =
                new EnvoyExtension(extension.name(), extension.required(), extension.arguments(), "", "");
        return new ProxyCode(
                extension.name(),
                new String(JsonWriter.encode(merged, EnvoyExtensionCodec.INSTANCE), StandardCharsets.UTF_8));
    }

    private static <T> Stream<T> stream(@Nullable List<T> list) {
        return list == null ? Stream.empty() : list.stream();
    }

    /** Returns the quoted name, without the value. */
    @Override
    public String toString() {
        return GoQuote.quote(Excerpt.of(name));
    }
}
