package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.Unsigned;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The keys under a prefix at one index.
 *
 * @param entries by {@linkplain KeyFiles name}, in the order of the keys
 */
public record StoredKeys(
        String prefix,
        Map<String, DirEntry> entries,
        @Unsigned long index,
        AclFiltering filtering) {

    /** @param target returns the request for a key */
    static StoredKeys read(ConsulClient client, String prefix, Function<String, Target> target) throws ClientException {
        return of(client.get(target.apply(prefix).with("recurse", "")), client, prefix, target);
    }

    /** Like {@link #read}, for a caller that has sent the request. */
    public static StoredKeys of(
            AgentResponse response, ConsulClient client, String prefix, Function<String, Target> target)
            throws ClientException {
        @Unsigned long index = indexOf(response);
        Map<String, DirEntry> entries = new LinkedHashMap<>();
        if (response.status() != 404) {
            try {
                for (DirEntry entry : response.decode(Codecs.list(DirEntryCodec.INSTANCE))) {
                    String key = entry.key().utf8();
                    if (key.startsWith(prefix)) {
                        entries.put(key.substring(prefix.length()), entry);
                    }
                }
            } catch (JsonException e) {
                throw new ClientException("the agent sent an invalid list of keys: " + e.getMessage());
            }
        }
        Target probe = target.apply(prefix + "kv-export-access-check");
        return new StoredKeys(prefix, entries, index, AclFiltering.ofBackup(client, response, probe));
    }

    /** Returns the index of a list. A 404 without one comes from a proxy, and must not pass for an empty prefix. */
    static @Unsigned long indexOf(AgentResponse response) throws ClientException {
        if (response.status() != 404) {
            response.requireSuccess();
        }
        try {
            return Long.parseUnsignedLong(response.headers().getOrDefault("x-consul-index", ""));
        } catch (NumberFormatException e) {
            throw new ClientException("the response has no index. Check that the address belongs to an agent");
        }
    }

    public static Bytes valueOf(DirEntry entry) {
        return Objects.requireNonNullElse(entry.value(), Bytes.EMPTY);
    }

    /** Whether ACLs are known to hide keys. */
    public boolean isIncomplete() {
        return filtering == AclFiltering.CERTAIN || filtering == AclFiltering.LIKELY;
    }
}
