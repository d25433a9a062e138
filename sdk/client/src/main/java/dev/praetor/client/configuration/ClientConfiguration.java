package dev.praetor.client.configuration;

import dev.praetor.client.Configuration;
import dev.praetor.client.UnreadableException;
import dev.praetor.client.Watch;
import dev.praetor.client.core.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import dev.praetor.client.json.JsonAdapter;
import dev.praetor.client.json.JsonAdapters;
import dev.praetor.client.json.JsonException;
import dev.praetor.client.keys.Entry;
import dev.praetor.client.keys.KeyPath;
import dev.praetor.client.watch.LiveWatch;

/** Bindings that share one blocking query on their prefix. Immutable. */
public final class ClientConfiguration implements Configuration {

    private final Cluster cluster;
    private final String prefix;

    /**
     * @param prefix the key prefix, with or without a trailing slash
     */
    public ClientConfiguration(Cluster cluster, String prefix) {
        this.cluster = cluster;
        this.prefix = prefix.endsWith("/") ? prefix : prefix + "/";
    }

    @Override
    @SuppressWarnings("unchecked") // Records are final, so the value's class is exactly T.
    public <T extends Record> Watch<T> bind(String path, T defaults) {
        JsonAdapter<T> form = JsonAdapters.of((Class<T>) defaults.getClass());
        String place = prefix + path;
        Request all = Request.get(KeyPath.of(prefix)).with("recurse", "");
        LiveWatch<T> watch = cluster.watch(all, answer -> read(answer, place, form, defaults));
        cluster.afterOneCall(() -> watch.standIn(defaults));
        return watch;
    }

    private static <T> T read(AgentResponse answer, String place, JsonAdapter<T> form, T defaults) {
        try {
            Object tree = Settings.below(place, Entry.all(answer));
            return tree == null ? defaults : form.read(tree, "", defaults);
        } catch (JsonException wrong) {
            throw new UnreadableException(place + ": " + wrong.getMessage() + ". Keeping the previous values.");
        }
    }
}
