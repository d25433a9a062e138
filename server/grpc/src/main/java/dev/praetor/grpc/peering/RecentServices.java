package dev.praetor.grpc.peering;

import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest versions of the services that a peer has changed most recently, by lowercase name. Evicts the service with
 * the oldest change when full. Not thread-safe.
 */
final class RecentServices {

    private final LinkedHashMap<String, ReceivedService> services = new LinkedHashMap<>();
    private final long maxBytes;
    private long bytes;

    RecentServices(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Nullable
    ReceivedService get(String key) {
        return services.get(key);
    }

    /** Replaces a service. One that exceeds the limit by itself is not kept. */
    void put(String key, ReceivedService service) {
        remove(key);
        long size = service.retainedBytes();
        if (size > maxBytes) {
            return;
        }
        services.put(key, service);
        bytes += size;
        while (bytes > maxBytes) {
            bytes -= services.pollFirstEntry().getValue().retainedBytes();
        }
    }

    void remove(String key) {
        ReceivedService removed = services.remove(key);
        if (removed != null) {
            bytes -= removed.retainedBytes();
        }
    }
}
