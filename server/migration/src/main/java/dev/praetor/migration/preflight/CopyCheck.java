package dev.praetor.migration.preflight;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.migration.standby.Download;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.server.admission.StoreUsage;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.stored.StoredObjects;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.snapshot.StateCheck;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Checks the state that a takeover has copied: Praetor must be able to use its objects, and to accept further writes.
 * Consul's state changes after the rehearsal, so the final copy is checked too. That skips the objects that have already
 * passed, which keeps the pause short. Thread-safe.
 */
public final class CopyCheck {
    /** Downloads one of Consul's snapshots. */
    @FunctionalInterface
    public interface Source {
        Download open() throws IOException;
    }

    private final ServerContext context;

    @GuardedBy("this")
    private final StoredObjects objects;

    public CopyCheck(ServerContext context) {
        this.context = context;
        this.objects = new StoredObjects(StoredObjects.Host.of(context.settings()), context.proxySettings());
    }

    /** Throws if the takeover must not continue with this server's current state. */
    public void require() throws IOException {
        require(context.consensus().snapshot());
    }

    /** Like {@link #require()}, for any state. */
    public synchronized void require(StateSnapshot state) throws IOException {
        List<Finding> findings = new ArrayList<>(objects.check(state).findings());
        findings.add(quota(state.heapBytes()));
        Optional<String> refusal = Preflight.refusal(findings);
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
    }

    /** Checks only the quota, in constant time. That suffices after a replay, which adds no unusable object. */
    public void requireRoom() throws IOException {
        Optional<String> refusal =
                Preflight.refusal(List.of(quota(context.consensus().snapshot().heapBytes())));
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
    }

    /**
     * Returns the error for a failed restore. If the state did not fit, its size is still unknown, so this measures
     * another snapshot to name the heap that is needed.
     */
    public IOException explain(IOException failure, Source consul) {
        if (ErrorCode.of(failure) != ErrorCode.STORE_FULL && !(failure.getCause() instanceof MemoryLimitException)) {
            return failure;
        }
        AtomicLong bytes = new AtomicLong();
        try (Download download = consul.open()) {
            ArchiveReader.read(download.archive(), state -> bytes.set(StateCheck.check(state, _ -> {})));
        } catch (IOException unmeasured) {
            return failure;
        }
        return new IOException(
                Preflight.refusal(List.of(quota(bytes.get())))
                        .orElseGet(() -> failure.getMessage() + ". Give every standby the same heap, and at least "
                                + QuotaCheck.heapOption(bytes.get())),
                failure);
    }

    private Finding quota(long stateBytes) {
        StoreUsage voters = context.quota().usage();
        List<LanAgent> agents = context.pools().lan().members().stream()
                .map(member -> new LanAgent(member.name(), member.tags(), member.status()))
                .toList();
        return QuotaCheck.of(QuotaCheck.smallest(stateBytes, agents)
                .filter(standby -> standby.quota() < voters.quota())
                .orElse(new StoreUsage(stateBytes, voters.quota(), voters.server())));
    }
}
