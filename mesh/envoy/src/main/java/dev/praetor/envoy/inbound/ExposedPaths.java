package dev.praetor.envoy.inbound;

import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.LocalCluster;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.input.ExposedChecks;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.ExposePath;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Adds the listeners that let single HTTP paths of the application be reached without mutual TLS. */
public record ExposedPaths(Proxy proxy, List<String> hosts, ProxySettings settings, ListenerOptions options) {
    private static final Pattern PUNCTUATION = Pattern.compile("[^a-zA-Z0-9]+");

    /**
     * Checks an exposed path.
     *
     * @throws UnavailableException if Envoy would reject the path's listener or cluster
     */
    public static void check(ExposePath path) {
        Addresses.requirePort("ListenerPort", path.listenerPort());
        Addresses.requirePort("LocalPathPort", path.localPathPort());
    }

    /** The paths of health checks accept only connections from the agent. */
    void addChecks(Manifest.Builder manifest, ExposedChecks checks) {
        List<Message> sources = new ArrayList<>();
        sources.add(Addresses.singleIp(Addresses.LOOPBACK).with("prefix_len", 8));
        if (Addresses.isIp(checks.agentAddress()) && !checks.agentAddress().equals("::1")) {
            sources.add(Addresses.singleIp(checks.agentAddress()));
        }
        sources.add(Addresses.singleIp("::1"));
        checks.paths().forEach(path -> add(manifest, path, List.copyOf(sources)));
    }

    /**
     * Adds the listener of one path, and its cluster if the path is not served on the application's main port.
     *
     * @param sources the CIDR ranges that may connect; none for all
     */
    void add(Manifest.Builder manifest, ExposePath path, List<Message> sources) {
        check(path);
        String cluster = LocalCluster.LOCAL_APP;
        if (path.localPathPort() != proxy.config().localServicePort()) {
            cluster = "exposed_cluster_" + path.localPathPort();
            String protocol = path.protocol().isEmpty() ? settings.protocol() : path.protocol();
            manifest.add(LocalCluster.of(cluster, proxy, settings, path.localPathPort(), protocol));
        }
        String label = PUNCTUATION.matcher(path.path()).replaceAll("");
        String name = "exposed_path_filter_" + label + "_" + path.listenerPort();
        Message route = Routes.toCluster(cluster).with("match", Message.of("path", path.path()));
        Message manager = options.httpManager(
                name,
                path.protocol(),
                List.of(),
                Message.of("route_config", Routes.configuration(name, name, List.of(route))));
        Message chain = Message.of("filters", List.of(manager))
                .withIf(!sources.isEmpty(), "filter_chain_match.source_prefix_ranges", sources);
        for (String host : hosts) {
            Addresses.requireIp("the address", host);
            manifest.add(new FixedResource(
                    ResourceType.LISTENER,
                    options.listener(Inbound.DIRECTION, "")
                            .with("name", "exposed_path_" + label + ":" + host + ":" + path.listenerPort())
                            .with("address", Addresses.socket(host, path.listenerPort()))
                            .with("filter_chains", List.of(chain))));
        }
    }
}
