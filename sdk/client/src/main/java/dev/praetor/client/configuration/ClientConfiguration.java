package dev.praetor.client.configuration;

import dev.praetor.client.Configuration;
import dev.praetor.client.Watch;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.keys.ClientKeys;
import java.util.List;

/** Bindings that share one blocking query on their prefix. Immutable. */
public final class ClientConfiguration implements Configuration {
    private final Cluster cluster;
    private final ValueCache values;
    private final String prefix;

    /** @param prefix the key prefix, with or without a trailing slash */
    public ClientConfiguration(Cluster cluster, ValueCache values, String prefix) {
        this.cluster = cluster;
        this.values = values;
        this.prefix = prefix.isEmpty() || prefix.endsWith("/") ? prefix : prefix + "/";
    }

    @Override
    public <T extends Record> Watch<T> bind(String path, T defaults) {
        return watch(path, defaults);
    }

    @Override
    public <T> Watch<T> watch(String path, T defaultValue) {
        Binding<T> binding = new Binding<>(Settings.of(prefix, path), defaultValue);
        return cluster.watch(ClientKeys.listRequest(prefix), cluster.listeners(), binding, binding, defaultValue);
    }

    @Override
    public <T> T get(String path, T defaultValue) {
        Object key = List.of(cluster.datacenter(), cluster.stale(), prefix, path, defaultValue);
        return values.get(key, () -> watch(path, defaultValue)).current();
    }
}
