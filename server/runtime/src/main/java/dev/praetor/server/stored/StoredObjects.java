package dev.praetor.server.stored;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.feature.Feature;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.peering.PeeringTables;
import dev.praetor.state.query.QueryTables;
import dev.praetor.state.snapshot.KeptRecordMigration;
import dev.praetor.state.snapshot.StateCheck;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks every stored object, in a state or in a snapshot's stream. An instance remembers the objects that passed for as
 * long as a state holds them, so checking a later version of that state is cheap. Not thread-safe.
 */
public final class StoredObjects {
    /** The memory for the objects that a scan must see together. */
    private static final long MAX_LINKED_BYTES = 32L << 20;

    /** The tables whose rows refer to each other. */
    private static final List<Table<?>> LINKED = List.of(
            AclTables.AUTH_METHODS,
            AclTables.BINDING_RULES,
            CaTables.CONFIG,
            CaTables.ROOTS,
            CaTables.PROVIDER_STATES,
            ConfigTables.ENTRIES);

    /** The server that will use the objects. It runs on this machine. */
    public record Host(ConnectSettings connect, boolean isPrimary) {
        public static Host of(ServerSettings settings) {
            return new Host(settings.connect(), settings.primary().isPrimary());
        }
    }

    /**
     * The result of checking a snapshot.
     *
     * @param heapBytes an estimate of {@link StateSnapshot#heapBytes} after a restore
     */
    public record Scan(Problems problems, long heapBytes) {}

    private final @Nullable Host host;
    private final MeshObjects mesh;
    private final Set<Object> passed = Collections.newSetFromMap(new WeakHashMap<>());

    /** @param host null if unknown, in which case the files that the CA needs are only reported */
    public StoredObjects(@Nullable Host host, ProxySettingsValidator validator) {
        this.mesh = new MeshObjects(validator);
        this.host = host;
    }

    /** Returns whether {@link #check} would let a state with this token pass. */
    public static boolean isUsable(ACLToken token) {
        Problems problems = new Problems();
        attempt("token", problems, () -> AclObjects.token(token, problems));
        return !problems.blocks();
    }

    /** Returns whether {@link #check} would let a state with this service instance pass. */
    public static boolean isUsable(NodeService service, ProxySettingsValidator validator) {
        Problems problems = new Problems();
        attempt(
                "service",
                problems,
                () -> new MeshObjects(validator).instance(new ServiceInstance("", service), problems));
        return !problems.blocks();
    }

    /** Checks a state. It stays unchanged. */
    public Problems check(StateSnapshot state) {
        Problems problems = new Problems();
        // A restore leaves the records of these features undecoded until their first command.
        Transaction decoded = new Transaction(state.tables());
        decoded.begin(state.index());
        for (Feature feature : List.of(Feature.MESH, Feature.PEERING)) {
            attempt(feature.name(), problems, () -> KeptRecordMigration.migrate(StateModules.SCHEMA, feature, decoded));
        }
        checkEach(decoded, problems);
        checkLinks(decoded, problems);
        return problems;
    }

    /**
     * Checks a snapshot's state, in memory that does not depend on its size.
     *
     * @throws IOException if the state cannot be restored
     */
    public Scan scan(InputStream state) throws IOException {
        Problems problems = new Problems();
        Linked linked = new Linked();
        long heapBytes = StateCheck.check(state, batch -> {
            checkEach(batch, problems);
            linked.add(batch);
        });
        if (linked.tables == null) {
            problems.warn(
                    "the CA, binding rules, discovery chains and API gateways",
                    "not checked, because they need more than " + (MAX_LINKED_BYTES >> 20) + " MiB",
                    "Check them with: praetor migrate run -dry-run");
        } else {
            admitCa(linked.tables);
            checkLinks(linked.tables, problems);
        }
        return new Scan(problems, heapBytes);
    }

    /** Marks a CA configuration whose credential files are not allowed, as a restore on an empty server would. */
    private void admitCa(Transaction tables) {
        CAConfiguration config = CaTables.config(tables);
        if (config != null && host != null) {
            tables.put(
                    CaTables.CONFIG, new CredentialPolicy(host.connect(), System.getenv()).admitRestored(config, null));
        }
    }

    private void checkEach(StateReader state, Problems problems) {
        checkOnce(state, AclTables.POLICIES, problems, AclObjects::policy);
        checkOnce(state, QueryTables.QUERIES, problems, QueryObjects::query);
        checkOnce(state, ConfigTables.ENTRIES, problems, mesh::entry);
        checkOnce(state, PeeringTables.PEERINGS, problems, TrustObjects::peering);
        checkOnce(state, PeeringTables.BUNDLES, problems, TrustObjects::bundle);
        // These checks cost less than remembering their rows.
        forEach(state, AclTables.TOKENS, token -> AclObjects.token(token, problems));
        forEach(state, AclTables.ROLES, role -> AclObjects.role(role, problems));
        attempt(
                CatalogTables.SERVICES.name(),
                problems,
                () -> forEach(state, CatalogTables.SERVICES, instance -> mesh.instance(instance, problems)));
        MeshObjects.legacyIntentions(state, problems);
    }

    private void checkLinks(StateReader state, Problems problems) {
        attempt("auth methods", problems, () -> AclObjects.logins(state, problems));
        attempt("discovery chains", problems, () -> MeshObjects.chains(state, problems));
        attempt("API gateways", problems, () -> MeshObjects.apiGateways(state, problems));
        attempt("CA", problems, () -> TrustObjects.ca(state, host, problems));
    }

    private <R> void checkOnce(StateReader state, Table<R> table, Problems problems, BiConsumer<R, Problems> check) {
        forEach(state, table, row -> {
            if (!passed.contains(row)) {
                int before = problems.count();
                attempt(table.name(), problems, () -> check.accept(row, problems));
                if (problems.count() == before) {
                    passed.add(row);
                }
            }
        });
    }

    /** A check that cannot finish proves nothing, so it blocks. Its error may quote a secret. */
    private static void attempt(String what, Problems problems, Runnable check) {
        try {
            check.run();
        } catch (MemoryLimitException full) {
            problems.block("the " + what, String.valueOf(full.getMessage()), "Raise the heap");
        } catch (RuntimeException failure) {
            problems.block(
                    "the " + what,
                    "the check failed with " + failure.getClass().getSimpleName(),
                    "Look for a damaged object with: praetor snapshot decode FILE");
        }
    }

    static <R> void forEach(StateReader state, Table<R> table, Consumer<R> visitor) {
        Cursor<R> rows = state.table(table).rows().prefix(new byte[0]);
        while (rows.next()) {
            visitor.accept(rows.value());
        }
    }

    /** Collects the {@link #LINKED} tables from the batches of a scan. */
    private static final class Linked {
        /** Null once the limit is exceeded. */
        private @Nullable Transaction tables =
                new Transaction(StateModules.SCHEMA.emptyState().tables());

        void add(StateReader batch) {
            Transaction target = tables;
            if (target != null) {
                LINKED.forEach(table -> copy(batch, table, target));
                var _ = target.takeChanges();
                tables = TableVersion.heapBytes(target.freeze()) > MAX_LINKED_BYTES ? null : target;
            }
        }

        private static <R> void copy(StateReader batch, Table<R> table, Transaction target) {
            forEach(batch, table, row -> {
                if (!(row instanceof ServiceIntentionsConfigEntry)) {
                    target.put(table, row);
                }
            });
        }
    }
}
