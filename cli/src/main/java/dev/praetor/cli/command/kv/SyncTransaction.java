package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies a sync with {@code /v1/txn}, for Consul. Each operation is a
 * check-and-set. A transaction has no condition on a prefix, so for {@code wholePrefix} this compares the prefix's index
 * just before the write, and the transaction checks as many other keys as fit.
 */
record SyncTransaction(
        ConsulClient client, ScopedRequests requests, StoredKeys stored, List<KeyChange> changes, boolean wholePrefix) {

    /** Consul's limit. Before 1.14 it was {@link #MAX_WITH_CHECKS}. */
    private static final int MAX_OPERATIONS = 128;

    private static final int MAX_WITH_CHECKS = 64;

    private static final String CAUSE = "the cluster runs Consul, so the change must fit into one transaction";

    void requireFewEnough() throws ClientException {
        if (changes.size() > MAX_OPERATIONS) {
            throw new ClientException(CAUSE + " of " + MAX_OPERATIONS + " keys, but it has " + changes.size());
        }
    }

    /** Returns the prefix's index after the write. */
    @Unsigned
    long apply(@Unsigned long cas) throws ClientException {
        requireFewEnough();
        AgentResponse listing = listPrefix();
        @Unsigned long index = StoredKeys.indexOf(listing);
        // For a prefix without keys, Consul returns the index of the whole store, which any write raises.
        boolean stillEmpty = listing.status() == 404 && stored.entries().isEmpty() && cas == stored.index();
        if (wholePrefix && !stillEmpty && Long.compareUnsigned(index, cas) > 0) {
            throw new ClientException(
                    "nothing was written: the prefix changed at index " + index + ", after cas index " + cas);
        }
        if (changes.isEmpty()) {
            return index;
        }
        AgentResponse response;
        try {
            response = client.put(requests.inDatacenter("/v1/txn"), IndentedJson.compact(operations()));
        } catch (ClientException noResponse) {
            throw SyncWriter.unknownOutcome(noResponse);
        }
        requireApplied(response);
        try {
            return StoredKeys.indexOf(listPrefix());
        } catch (ClientException e) {
            throw new ClientException("the changes were written, but their index is unknown: " + e.getMessage());
        }
    }

    private AgentResponse listPrefix() throws ClientException {
        return client.get(requests.inDatacenter("/v1/kv/" + stored.prefix())
                .with("keys", "")
                .with("separator", "/")
                .with("consistent", ""));
    }

    private List<Object> operations() {
        List<Object> operations = new ArrayList<>();
        for (KeyChange change : changes) {
            DirEntry before = change.before();
            Bytes after = change.after();
            Map<String, Object> operation = operation(
                    after == null ? "delete-cas" : "cas",
                    change.key(),
                    before == null ? 0 : before.raftIndex().modifyIndex());
            if (after != null) {
                operation.put("Value", Base64.getEncoder().encodeToString(after.array()));
                operation.put("Flags", new JsonNumber(Long.toUnsignedString(before == null ? 0 : before.flags())));
            }
            operations.add(Map.of("KV", operation));
        }
        Set<String> changed = changes.stream().map(KeyChange::key).collect(Collectors.toSet());
        stored.entries().forEach((name, entry) -> {
            String key = stored.prefix() + name;
            if (wholePrefix
                    && operations.size() < MAX_WITH_CHECKS
                    && !changed.contains(key)
                    && KeyFiles.whyNoFile(name) == null) {
                operations.add(Map.of(
                        "KV", operation("check-index", key, entry.raftIndex().modifyIndex())));
            }
        });
        return operations;
    }

    private static Map<String, Object> operation(String verb, String key, @Unsigned long index) {
        Map<String, Object> operation = new LinkedHashMap<>();
        operation.put("Verb", verb);
        operation.put("Key", key);
        operation.put("Index", index);
        return operation;
    }

    private static void requireApplied(AgentResponse response) throws ClientException {
        if (response.status() == 413) {
            throw new ClientException(CAUSE + ": " + response.text().strip());
        }
        if (response.status() == 409) {
            Map<String, ?> result = new AgentResponse(200, response.headers(), response.body()).object();
            throw new ClientException("nothing was written: "
                    + Fields.objects(result.get("Errors")).stream()
                            .map(error -> Fields.text(error, "What"))
                            .findFirst()
                            .orElse("the transaction failed"));
        }
        try {
            response.requireSuccess();
        } catch (ClientException e) {
            throw SyncWriter.withOutcome(e);
        }
    }
}
