package dev.praetor.state.feature;

import dev.praetor.base.Bytes;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.system.ApplySystemMetadata;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The stored form of the {@link ClusterVersion}. Each of its names is a system metadata entry.
 *
 * <p>The entries describe this cluster's Raft log and servers, not its data. User snapshots therefore omit them, and a
 * restore keeps the current ones. An entry imported from another cluster would raise the version although older servers
 * are present, and a lost entry would admit a server that cannot read the log.
 */
public final class UsedFeatures {

    private static final String PREFIX = "praetor/feature/";

    private UsedFeatures() {}

    public static boolean contains(StateReader state, Feature feature) {
        return SystemMetadata.get(state, PREFIX + feature.name()) != null;
    }

    /** Reads every entry, so callers on a hot path should remember the result. The version never falls. */
    public static ClusterVersion version(StateReader state) {
        return ClusterVersion.of(names(state));
    }

    public static NavigableSet<String> names(StateReader state) {
        NavigableSet<String> names = new TreeSet<>();
        for (SystemMetadataEntry entry : SystemMetadata.withPrefix(state, PREFIX)) {
            names.add(entry.key().substring(PREFIX.length()));
        }
        return names;
    }

    /** Returns the request that stores a feature's name. */
    public static SystemMetadataRequest store(Feature feature) {
        return request(SystemMetadataRequest.UPSERT, feature.name());
    }

    /** Returns whether a request stores the last name of a version. */
    public static boolean raisesTo(Record request, ClusterVersion version) {
        return request instanceof SystemMetadataRequest write
                && write.entry().key().equals(PREFIX + version.names().getLast());
    }

    /** Returns whether the stored key of a system metadata record belongs to a feature. */
    public static boolean isFeatureKey(Bytes key) {
        return key.startsWith(Bytes.of(PREFIX));
    }

    /**
     * Returns restored tables with the used features of the state that they replace.
     *
     * @param index the index of the restore
     */
    public static List<TableVersion<?>> carryOver(
            StateReader current, List<TableVersion<?>> restored, @Unsigned long index) {
        Transaction transaction = new Transaction(restored);
        transaction.begin(index);
        apply(transaction, SystemMetadataRequest.DELETE, names(transaction));
        apply(transaction, SystemMetadataRequest.UPSERT, names(current));
        return transaction.takeChanges().isEmpty() ? restored : transaction.freeze();
    }

    private static void apply(Transaction transaction, String operation, Set<String> names) {
        for (String name : names) {
            new ApplySystemMetadata().apply(request(operation, name), transaction);
        }
    }

    private static SystemMetadataRequest request(String operation, String name) {
        SystemMetadataEntry entry = new SystemMetadataEntry(PREFIX + name, "used", new RaftIndex(0, 0));
        return new SystemMetadataRequest("", operation, entry, new WriteRequest(""));
    }
}
