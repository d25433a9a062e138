package dev.praetor.grpc.peering;

import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.server.failing.Failures;
import dev.praetor.server.failing.Subject;
import dev.praetor.state.table.Names;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The resources of one stream that are not stored yet. A peer never repeats a resource, so the latest version of each is
 * kept until its write succeeds. Confined to the leader's executor.
 *
 * <p>A write may contain only the changes since the previous one. So if a write fails, the later ones that are already in
 * flight prove nothing, and the resource needs a retry even if they succeed.
 */
final class UnstoredResources {
    private final String peer;
    private final Failures failures;
    private final long maxBytes;
    private final Map<String, Write> latest = new LinkedHashMap<>();
    private long bytes;
    private boolean incomplete;

    /** One attempt to store a resource. */
    static final class Write {
        private final String key;
        private final StreamProto.Update update;
        private boolean inFlight = true;
        private boolean needsRetry;

        private Write(StreamProto.Update update) {
            this.key = keyOf(update);
            this.update = update;
        }

        private long bytes() {
            return (long) update.resource().value().length
                    + update.nonce().length()
                    + update.resourceId().length();
        }
    }

    /** @param maxBytes the limit for the resources that wait for a retry */
    UnstoredResources(String peer, Failures failures, long maxBytes) {
        this.peer = peer;
        this.failures = failures;
        this.maxBytes = maxBytes;
    }

    static String keyOf(StreamProto.Update update) {
        return isService(update) ? serviceKey(update.resourceId()) : update.resourceUrl();
    }

    private static String serviceKey(String name) {
        return "service " + Names.lower(name);
    }

    private static boolean isService(StreamProto.Update update) {
        return update.resourceUrl().equals(StreamProto.SERVICE_URL);
    }

    private Subject subject(StreamProto.Update update) {
        return isService(update)
                ? Subject.peeredService(peer, update.resourceId())
                : Subject.of(
                        Resource.PEERING,
                        update.resourceUrl().substring(update.resourceUrl().lastIndexOf('.') + 1) + " of the peering",
                        peer);
    }

    Write started(StreamProto.Update update) {
        Write write = new Write(update);
        drop(write.key);
        latest.put(write.key, write);
        bytes += write.bytes();
        return write;
    }

    /** @param error empty if the write succeeded */
    void finished(Write write, String error) {
        write.inFlight = false;
        Write newest = latest.get(write.key);
        if (newest != null && !error.isEmpty()) {
            newest.needsRetry = true;
            failures.failed(write.key, subject(write.update), error);
            if (bytes > maxBytes) {
                drop(write.key);
                incomplete = true;
            }
        } else if (write.equals(newest) && !write.needsRetry) {
            drop(write.key);
            failures.remove(write.key);
        }
    }

    /** Records a resource that needs no write, because it is stored or an equal one is in flight. */
    void unchanged(StreamProto.Update update) {
        String key = keyOf(update);
        Write newest = latest.get(key);
        if (newest == null || !newest.inFlight) {
            drop(key);
            failures.remove(key);
        }
    }

    /** Records a resource that is invalid or exceeds a limit. Only a new version from the peer can succeed. */
    void rejected(StreamProto.Update update) {
        drop(keyOf(update));
    }

    /** Reports a problem with a resource until a later version is stored. */
    void report(StreamProto.Update update, String error) {
        failures.failed(keyOf(update), subject(update), error);
    }

    /** Forgets the services that the peer no longer exports. */
    void retainServices(List<String> names) {
        Set<String> keys = new HashSet<>(List.of(StreamProto.BUNDLE_URL, StreamProto.ADDRESSES_URL));
        for (String name : names) {
            keys.add(serviceKey(name));
            keys.add(serviceKey(name + ImportedService.PROXY_SUFFIX));
        }
        List.copyOf(latest.keySet()).stream().filter(key -> !keys.contains(key)).forEach(this::drop);
        failures.retain(keys);
    }

    /** Returns whether a retry is due. The delay grows with each. */
    boolean startRetry() {
        return failures.startRetry();
    }

    /** Returns the resources to write again. */
    List<StreamProto.Update> failed() {
        return latest.values().stream()
                .filter(write -> !write.inFlight)
                .map(write -> write.update)
                .toList();
    }

    /** Returns whether a resource was dropped for lack of memory, so that only a new stream can bring it back. */
    boolean isIncomplete() {
        return incomplete;
    }

    void clear() {
        latest.clear();
        bytes = 0;
        failures.clear();
    }

    private void drop(String key) {
        Write removed = latest.remove(key);
        if (removed != null) {
            bytes -= removed.bytes();
        }
    }
}
