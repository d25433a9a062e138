package dev.praetor.state.lifecycle;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.schema.RecordFormat;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.lang.annotation.Target;
import java.util.List;

/**
 * Consul stores a node as one registration, followed by one for each of its services and checks. Imported registrations
 * are kept verbatim until the next peering command.
 */
public final class RegisterRecords implements RecordFormat {

    @Override
    public RecordType type() {
        return RecordType.REGISTER;
    }

    @Override
    public void write(StateReader state, Sink sink) {
        Cursor<Node> nodes = state.table(CatalogTables.NODES).rows().prefix(new byte[0]);
        while (nodes.next()) {
            Node node = nodes.value();
            add(registration(node), sink);
            for (ServiceInstance instance : CatalogReads.services(state, node.node())) {
                add(registration(node).service(instance.service()), sink);
            }
            for (HealthCheck check : CatalogReads.checks(state, node.node())) {
                // Only a Praetor leader would ever remove its marks.
                if (!Suspicions.isUncertain(check.checkId())) {
                    add(registration(node).check(check), sink);
                }
            }
        }
        ImportedCatalog.services(state).stream()
                .map(ImportedService::peer)
                .distinct()
                .forEach(peer -> writeImported(state, peer, sink));
    }

    private static void writeImported(StateReader state, String peer, Sink sink) {
        for (List<CheckServiceNode> instances : ImportedCatalog.byNode(
                ImportedCatalog.services(state, Scope.ofPeer(peer)).stream().flatMap(row -> row.all().stream()))) {
            Node node = ImportedCatalog.latestNode(instances);
            add(registration(node).peerName(peer), sink);
            for (CheckServiceNode instance : instances) {
                add(registration(node).peerName(peer).service(instance.service()), sink);
                for (HealthCheck check : ImportedCatalog.checks(instance)) {
                    add(registration(node).peerName(peer).check(check), sink);
                }
            }
        }
    }

    @Override
    public boolean load(MsgpackReader in, Target target) {
        RegisterRequest request = RegisterRequestCodec.INSTANCE.readMsgpack(in);
        if (!request.peerName().isEmpty()) {
            return false;
        }
        Transaction tables = target.tables();
        boolean nodeOnly = request.service() == null && request.check() == null && request.checks() == null;
        if (nodeOnly || CatalogReads.node(tables, request.node()) == null) {
            target.observe(request.raftIndex());
            tables.put(CatalogTables.NODES, ApplyRegister.node(request, request.raftIndex()));
        }
        if (request.service() != null) {
            target.observe(request.service().raftIndex());
            new ServiceStore(tables).restore(request.node(), request.service());
        }
        if (request.check() != null) {
            loadCheck(request.check(), target);
        }
        if (request.checks() != null) {
            request.checks().forEach(check -> loadCheck(check, target));
        }
        return true;
    }

    @Override
    public boolean migratesKeptRecords() {
        return false;
    }

    private static void add(RegisterRequestBuilder registration, Sink sink) {
        sink.add(out -> RegisterRequestCodec.INSTANCE.writeMsgpack(registration.build(), out));
    }

    private static void loadCheck(HealthCheck check, Target target) {
        target.observe(check.raftIndex());
        target.tables().put(CatalogTables.CHECKS, check);
    }

    /** Starts a record of a node. */
    public static RegisterRequestBuilder registration(Node node) {
        return new RegisterRequestBuilder()
                .datacenter(node.datacenter())
                .id(node.id())
                .node(node.node())
                .address(node.address())
                .taggedAddresses(node.taggedAddresses())
                .nodeMeta(node.meta())
                .locality(node.locality())
                .raftIndex(node.raftIndex());
    }
}
