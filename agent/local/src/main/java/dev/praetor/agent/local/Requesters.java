package dev.praetor.agent.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which API caller last changed each local service and check, so that the catalog write, and with it the
 * history record, is made in that caller's name. Thread-safe.
 */
public final class Requesters {

    /** Beyond this many services or checks, the oldest changes are written in the agent's name. */
    private static final int MAX_ENTRIES = 1024;

    /** Bounds the memory of an entry. Without ACLs, a token can be any string. */
    private static final int MAX_ENTRY_LENGTH = 1024;

    /** An API caller's token secret and IP address. */
    public record Requester(String token, String address) {

        @Override
        public String toString() {
            return "Requester[address=" + address + "]";
        }
    }

    private final ScopedValue<Requester> current = ScopedValue.newInstance();

    @GuardedBy("this")
    private final SequencedMap<String, Requester> services = new LinkedHashMap<>();

    @GuardedBy("this")
    private final SequencedMap<String, Requester> checks = new LinkedHashMap<>();

    /** Attributes the changes that an action makes on this thread to a requester. */
    public <T> T callAs(Requester requester, Supplier<T> action) {
        return ScopedValue.where(current, requester).call(action::get);
    }

    /** Records a change on the thread that makes it. A change without a requester clears the earlier one. */
    synchronized void changed(LocalChange change) {
        change.services().forEach(id -> record(services, id));
        change.checks().forEach(id -> record(checks, id));
    }

    private void record(SequencedMap<String, Requester> entries, String id) {
        entries.remove(id);
        if (current.isBound() && id.length() + current.get().token().length() <= MAX_ENTRY_LENGTH) {
            entries.put(id, current.get());
            if (entries.size() > MAX_ENTRIES) {
                entries.pollFirstEntry();
            }
        }
    }

    public synchronized @Nullable Requester ofService(String id) {
        return services.get(id);
    }

    public synchronized @Nullable Requester ofCheck(String id) {
        return checks.get(id);
    }

    /** Forgets a requester whose change is in the catalog, so that later repairs are not attributed to it. */
    public synchronized void written(LocalChange change, Requester requester) {
        change.services().forEach(id -> forget(services, id, requester));
        change.checks().forEach(id -> forget(checks, id, requester));
    }

    @SuppressWarnings("ReferenceEquality") // an equal requester may have made a newer change
    private static void forget(SequencedMap<String, Requester> entries, String id, Requester requester) {
        if (entries.get(id) == requester) {
            entries.remove(id);
        }
    }
}
