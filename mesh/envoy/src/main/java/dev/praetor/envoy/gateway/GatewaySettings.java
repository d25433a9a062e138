package dev.praetor.envoy.gateway;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.ConfigValues;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.config.entry.UpstreamLimits;
import dev.praetor.model.wire.Codecs;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a proxy's free-form {@code Config} that only gateways use.
 *
 * @param bindAddresses the distinct addresses to listen on, in order of their names
 */
public record GatewaySettings(Map<String, ServiceAddress> bindAddresses, Dialing dialing) {
    /**
     * How a mesh or terminating gateway opens connections.
     *
     * @param strictDns whether Envoy uses all addresses of a host name instead of the first
     * @param ipv6 whether host names may resolve to IPv6 addresses
     * @param keepalive the TCP keepalive of connections that leave the datacenter or the mesh, or null
     * @param fetchTimeout how long Envoy waits for endpoints and routes; null for its default
     */
    public record Dialing(
            Duration connectTimeout,
            boolean strictDns,
            boolean ipv6,
            @Nullable Message keepalive,
            @Nullable Duration fetchTimeout,
            @Nullable UpstreamLimits limits) {
        Dialing withLimits(@Nullable UpstreamLimits newLimits) {
            return new Dialing(connectTimeout, strictDns, ipv6, keepalive, fetchTimeout, newLimits);
        }
    }

    private static final String PREFIX = "envoy_gateway_";
    private static final String LEGACY_PREFIX = "envoy_mesh_gateway_";

    static GatewaySettings of(Proxy proxy, ProxySettings settings, Consumer<String> warnings) {
        ConfigValues values = new ConfigValues(proxy.config().config());
        Duration timeout = values.milliseconds("connect_timeout_ms");
        Dialing dialing = new Dialing(
                timeout != null && timeout.isPositive() ? timeout : ProxySettings.DEFAULT_CONNECT_TIMEOUT,
                values.string("envoy_dns_discovery_type").equalsIgnoreCase("strict_dns"),
                proxy.ipv6(),
                keepalive(values),
                settings.xdsFetchTimeout(),
                null);
        Map<String, ServiceAddress> addresses = bindAddresses(proxy, values, warnings);
        values.warnings().forEach(warnings);
        return new GatewaySettings(addresses, dialing);
    }

    private static @Nullable Message keepalive(ConfigValues values) {
        if (!values.read(PREFIX + "remote_tcp_enable_keepalive", Codecs.BOOL)) {
            return null;
        }
        Message keepalive = Message.EMPTY;
        for (String field : List.of("keepalive_time", "keepalive_interval", "keepalive_probes")) {
            int value = values.read(PREFIX + "remote_tcp_" + field, Codecs.INT);
            keepalive = keepalive.withIf(value > 0, field, value);
        }
        return keepalive;
    }

    private static Map<String, ServiceAddress> bindAddresses(
            Proxy proxy, ConfigValues values, Consumer<String> warnings) {
        Map<String, ServiceAddress> named = new TreeMap<>();
        if (!flag(values, "no_default_bind")) {
            for (String host : proxy.listenHosts()) {
                named.put(named.isEmpty() ? "default" : "default_ipv6", new ServiceAddress(host, proxy.port()));
            }
        }
        if (flag(values, "bind_tagged_addresses")) {
            named.putAll(proxy.taggedAddresses());
            named.keySet().removeIf(name -> name.startsWith("consul-virtual"));
        }
        for (String prefix : List.of(LEGACY_PREFIX, PREFIX)) {
            ConfigValues byName = new ConfigValues(values.object(prefix + "bind_addresses"));
            for (String name : values.object(prefix + "bind_addresses").keySet()) {
                ConfigValues address = new ConfigValues(byName.object(name));
                named.put(name, new ServiceAddress(address.string("address"), address.read("port", Codecs.INT)));
            }
        }
        Map<String, ServiceAddress> distinct = new LinkedHashMap<>();
        named.forEach((name, address) -> {
            if (!Addresses.isIp(address.address()) || !Addresses.isPort(address.port())) {
                warnings.accept("ignoring the bind address " + GoQuote.quote(name) + ": "
                        + GoQuote.quote(address.address() + ":" + address.port())
                        + " is not an IP address with a port");
            } else if (!distinct.containsValue(address)) {
                distinct.put(name, address);
            }
        });
        return Collections.unmodifiableMap(distinct);
    }

    private static boolean flag(ConfigValues values, String key) {
        return values.read(PREFIX + key, Codecs.BOOL) || values.read(LEGACY_PREFIX + key, Codecs.BOOL);
    }
}
