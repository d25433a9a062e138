package dev.praetor.state.replay;

import dev.praetor.base.Bytes;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.lifecycle.ApplyRegister;
import dev.praetor.state.lifecycle.RegisterRecords;
import dev.praetor.state.snapshot.KeptKeys;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A working copy of one imported node. A restore keeps imports as snapshot records until the first peering command: one
 * for the node, and one for each service and check, which repeats the node. Owned by one command.
 */
final class ImportedNode {
    private static final RecordType TYPE = RecordType.REGISTER;

    /** The end of the key of a node's own record. */
    private static final byte[] NODE_SUFFIX =
            new KeyBuilder(new byte[0]).text("0").text("").text("").build();

    /** By lowercase ID, which is the order in which Consul deletes them. */
    final SortedMap<String, NodeService> services = new TreeMap<>();

    /** By lowercase ID. */
    final Map<String, HealthCheck> checks = new TreeMap<>();

    private final Map<RegisterRequest, KeptRecord> loaded = new LinkedHashMap<>();
    private Node node;

    ImportedNode(Node node) {
        this.node = node;
    }

    /** Loads the node with this name in any letter case, or returns null. */
    static @Nullable ImportedNode named(StateReader state, String peer, String name) {
        ImportedNode exact = load(state, peer, name);
        return exact != null ? exact : find(state, peer, node -> Names.same(node.node(), name));
    }

    /** Loads the first node that matches, or returns null. Reads every node of the peer. */
    static @Nullable ImportedNode find(StateReader state, String peer, Predicate<RegisterRequest> matches) {
        Cursor<KeptRecord> rows = rows(state, prefix(peer));
        while (rows.next()) {
            byte[] key = rows.value().key().array();
            int suffix = key.length - NODE_SUFFIX.length;
            if (Arrays.equals(key, suffix, key.length, NODE_SUFFIX, 0, NODE_SUFFIX.length)) {
                RegisterRequest record = decode(rows.value());
                if (matches.test(record)) {
                    return load(state, peer, record.node());
                }
            }
        }
        return null;
    }

    /** Returns whether any node of a peer has an instance of a service. */
    static boolean hasInstance(StateReader state, String peer, String service) {
        Cursor<KeptRecord> rows = rows(state, prefix(peer));
        while (rows.next()) {
            NodeService instance = decode(rows.value()).service();
            if (instance != null && Names.same(instance.service(), service)) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable ImportedNode load(StateReader state, String peer, String name) {
        ImportedNode found = null;
        Cursor<KeptRecord> rows = rows(state, prefix(peer).text(name));
        while (rows.next()) {
            RegisterRequest record = decode(rows.value());
            if (found == null) {
                found = new ImportedNode(ApplyRegister.node(record, record.raftIndex()));
            }
            found.loaded.put(record, rows.value());
            if (record.service() != null) {
                found.services.put(Names.lower(record.service().id()), record.service());
            }
            if (record.check() != null) {
                found.checks.put(Names.lower(record.check().checkId()), record.check());
            }
        }
        return found;
    }

    private static KeyBuilder prefix(String peer) {
        return new KeyBuilder(KeptTables.prefix(TYPE.number())).text(peer);
    }

    private static Cursor<KeptRecord> rows(StateReader state, KeyBuilder prefix) {
        return state.table(KeptTables.KEPT).rows().prefix(prefix.build());
    }

    private static RegisterRequest decode(KeptRecord record) {
        return MsgpackReader.decode(record.value().array(), RegisterRequestCodec.INSTANCE);
    }

    Node node() {
        return node;
    }

    void node(Node updated) {
        node = updated;
    }

    /** Writes the records that have changed. */
    void save(Transaction transaction) {
        Set<RegisterRequest> records = new LinkedHashSet<>();
        records.add(registration().build());
        services.values()
                .forEach(service -> records.add(registration().service(service).build()));
        checks.values().forEach(check -> records.add(registration().check(check).build()));
        for (RegisterRequest outdated : List.copyOf(loaded.keySet())) {
            if (!records.remove(outdated)) {
                transaction.remove(KeptTables.KEPT, KeptTables.key(Objects.requireNonNull(loaded.remove(outdated))));
            }
        }
        for (RegisterRequest record : records) {
            KeptRecord row =
                    KeptKeys.record(TYPE, Bytes.wrap(MsgpackWriter.encode(record, RegisterRequestCodec.INSTANCE)));
            transaction.put(KeptTables.KEPT, row);
            loaded.put(record, row);
        }
    }

    /** Removes the node with everything on it. */
    void delete(Transaction transaction) {
        loaded.values().forEach(row -> transaction.remove(KeptTables.KEPT, KeptTables.key(row)));
    }

    private RegisterRequestBuilder registration() {
        return RegisterRecords.registration(node).peerName(node.peerName());
    }
}
