package dev.praetor.state.lifecycle;

import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.schema.IndexRows;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Counters;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** The rows of Consul's index table for individual nodes, services and service kinds. */
final class CatalogIndexRows implements IndexRows {

    private static final String NODE = "node.";
    private static final String SERVICE = "service.";
    private static final String SERVICE_KIND = "service_kind.";
    private static final String NODE_EXTINCTION = "node_last_extinction";
    private static final String SERVICE_EXTINCTION = "service_last_extinction";

    @Override
    public void write(StateReader state, ObjLongConsumer<String> rows) {
        for (Table<?> table : List.of(CatalogTables.NODES, CatalogTables.SERVICES, CatalogTables.CHECKS)) {
            rows.accept(LOCAL_PREFIX + table.name(), state.table(table).lastChange());
        }
        rows.accept(LOCAL_PREFIX + NODE_EXTINCTION, Counters.get(state, Counter.NODE_EXTINCTION));
        rows.accept(LOCAL_PREFIX + SERVICE_EXTINCTION, Counters.get(state, Counter.SERVICE_EXTINCTION));
        Cursor<Node> nodes = state.table(CatalogTables.NODES).rows().prefix(Scope.LOCAL.prefix());
        while (nodes.next()) {
            String name = nodes.value().node();
            rows.accept(
                    LOCAL_PREFIX + NODE + name,
                    Marks.index(state, Scope.LOCAL, MarkKind.NODE_SERVICES, Names.lower(name)));
        }
        Cursor<ServiceInstance> instances =
                state.table(CatalogTables.SERVICES).rows().prefix(Scope.LOCAL.prefix());
        while (instances.next()) {
            writeService(state, instances.value().service(), rows);
        }
    }

    private static void writeService(StateReader state, NodeService service, ObjLongConsumer<String> rows) {
        String kind = service.kind().isEmpty() ? "typical" : service.kind();
        @Unsigned long index = Marks.index(state, Scope.LOCAL, MarkKind.HEALTH, Names.lower(service.service()));
        rows.accept(LOCAL_PREFIX + SERVICE + service.service(), index);
        rows.accept(LOCAL_PREFIX + SERVICE_KIND + kind, index);
        rows.accept(SERVICE_KIND + kind, index);
        rows.accept("kind_service_names." + kind, service.raftIndex().createIndex());
    }

    @Override
    public boolean load(Transaction tables, String name, @Unsigned long index) {
        if (name.startsWith(NODE)) {
            MarkStore.restore(tables, MarkKind.NODE_SERVICES, name.substring(NODE.length()), index);
        } else if (name.startsWith(SERVICE)) {
            MarkStore.restore(tables, MarkKind.HEALTH, name.substring(SERVICE.length()), index);
        } else if (name.equals(SERVICE_EXTINCTION)) {
            Counters.raise(tables, Counter.SERVICE_EXTINCTION, index);
        } else if (name.equals(NODE_EXTINCTION)) {
            Counters.raise(tables, Counter.NODE_EXTINCTION, index);
        } else {
            return false;
        }
        return true;
    }
}
