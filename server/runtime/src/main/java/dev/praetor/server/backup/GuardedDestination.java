package dev.praetor.server.backup;

import dev.praetor.base.time.Clock;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.kv.KeyTables;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/**
 * A destination that this cluster has no record of using. If it has older snapshots while the cluster is empty, the cluster
 * is probably being rebuilt from one of them. A save then fails, because an empty snapshot would become the newest, which the
 * operator might restore. A key or an application's service ends this, so that a new cluster gets its backups.
 *
 * @param serverStart snapshots from after this time may be this cluster's own
 */
record GuardedDestination(Destination target, Supplier<StateSnapshot> state, Instant serverStart, Clock clock)
        implements Destination {

    /** A cluster in real use can look empty too, and must not go without backups for good. */
    private static final Duration MAX_WAIT = Duration.ofDays(1);

    @Override
    public void store(String fileName, SavedSnapshot.Archive archive) throws IOException {
        if (clock.wallMillis() < serverStart.plus(MAX_WAIT).toEpochMilli()
                && isEmpty(state.get())
                && hasOlderSnapshots()) {
            throw new IOException("the cluster is empty, but the destination has older snapshots;"
                    + " restore one, move them away, or write any key to start saving");
        }
        target.store(fileName, archive);
    }

    /** Tokens, config entries and the servers' services do not count, because a new server's files create them. */
    private static boolean isEmpty(StateSnapshot state) {
        return state.floor() == 0
                && state.table(KeyTables.KEYS).rows().size() == 0
                && state.table(CatalogTables.NODES).rows().prefix(new byte[0]).toList().stream()
                        .allMatch(node -> !CatalogReads.hasServices(state, node.node())
                                || CatalogReads.service(state, node.node(), "consul") != null);
    }

    private boolean hasOlderSnapshots() {
        try {
            return SnapshotNames.anyBefore(target.list(), serverStart);
        } catch (IOException unlisted) {
            // The directory may not exist yet, or the credentials may allow only uploads.
            return false;
        }
    }

    @Override
    public String name() {
        return target.name();
    }

    @Override
    public List<String> list() throws IOException {
        return target.list();
    }

    @Override
    public void delete(String fileName) throws IOException {
        target.delete(fileName);
    }
}
