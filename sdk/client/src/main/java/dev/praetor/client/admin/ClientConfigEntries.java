package dev.praetor.client.admin;

import dev.praetor.client.ConfigEntries;
import dev.praetor.client.ConfigEntry;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.json.Fields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Implements {@link ConfigEntries} on the HTTP API. Immutable. */
public record ClientConfigEntries(Cluster cluster) implements ConfigEntries {
    private static final Set<String> ENVELOPE = Set.of("Kind", "Name", "CreateIndex", "ModifyIndex", "Hash");

    private static String path(String kind, String name) {
        return "/v1/config/" + Request.segment(kind) + "/" + Request.segment(name);
    }

    @Override
    public Optional<ConfigEntry> get(String kind, String name) {
        Request read = Request.get(path(kind, name));
        AgentResponse response = cluster.send(read, RetryPolicy.ALWAYS);
        return response.isNotFound()
                ? Optional.empty()
                : Optional.of(entry(response.requireSuccess(read).object()));
    }

    @Override
    public List<ConfigEntry> list(String kind) {
        return cluster.call(Request.get("/v1/config/" + Request.segment(kind)), RetryPolicy.ALWAYS).objects().stream()
                .map(ClientConfigEntries::entry)
                .toList();
    }

    private static ConfigEntry entry(Fields entry) {
        Map<String, Object> fields = new HashMap<>();
        entry.tree().forEach((name, value) -> {
            if (value != null && !ENVELOPE.contains(name.toString())) {
                fields.put(name.toString(), value);
            }
        });
        String kind = entry.text("Kind");
        return new ConfigEntry(kind, isNameless(kind) ? kind : entry.text("Name"), fields, entry.number("ModifyIndex"));
    }

    /** The one {@code mesh} entry is addressed as {@code mesh/mesh}, but its JSON has no name. */
    private static boolean isNameless(String kind) {
        return kind.equals("mesh");
    }

    private static Request write(ConfigEntry entry) {
        Map<String, Object> body = new HashMap<>(entry.fields());
        body.put("Kind", entry.kind());
        if (!isNameless(entry.kind())) {
            body.put("Name", entry.name());
        }
        return Request.json("PUT", "/v1/config", body);
    }

    @Override
    public void put(ConfigEntry entry) {
        Request write = write(entry);
        cluster.call(write, RetryPolicy.NEVER).requireConfirmation(write);
    }

    @Override
    public boolean replace(ConfigEntry entry) {
        Request write = write(entry).with("cas", Long.toUnsignedString(entry.index()));
        AgentResponse response = cluster.call(write, RetryPolicy.NEVER);
        if (response.json() instanceof Boolean written) {
            return written;
        }
        throw response.toUncertainException(write);
    }

    @Override
    public void delete(String kind, String name) {
        Request delete = Request.delete(path(kind, name));
        cluster.call(delete, RetryPolicy.NEVER).requireConfirmation(delete);
    }
}
