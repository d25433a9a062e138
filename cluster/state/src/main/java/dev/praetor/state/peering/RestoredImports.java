package dev.praetor.state.peering;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.lifecycle.ApplyRegister;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Moves the imported registrations of a restored snapshot, which were kept verbatim, into their table. */
final class RestoredImports {

    private record InstanceKey(String peer, String node, String id) {

        InstanceKey(RegisterRequest request, String id) {
            this(request.peerName(), Names.lower(request.node()), Names.lower(id));
        }
    }

    private RestoredImports() {}

    static void adopt(Transaction transaction) {
        List<RegisterRequest> requests = new ArrayList<>();
        for (KeptRecord kept : KeptTables.ofType(transaction, RecordType.REGISTER.number())) {
            requests.add(RegisterRequestCodec.INSTANCE.readMsgpack(
                    new MsgpackReader(kept.value().array())));
            transaction.remove(KeptTables.KEPT, KeptTables.key(kept));
        }
        Map<InstanceKey, List<HealthCheck>> checks = new HashMap<>();
        for (RegisterRequest request : requests) {
            HealthCheck check = request.check();
            if (check != null) {
                checks.computeIfAbsent(new InstanceKey(request, check.serviceId()), _ -> new ArrayList<>())
                        .add(check);
            }
        }
        Map<List<String>, List<CheckServiceNode>> services = new LinkedHashMap<>();
        for (RegisterRequest request : requests) {
            NodeService service = request.service();
            Peering peering = PeeringTables.byName(transaction, request.peerName());
            if (service != null && peering != null && peering.isLive()) {
                services.computeIfAbsent(
                                List.of(peering.name(), Names.lower(service.service())), _ -> new ArrayList<>())
                        .add(new CheckServiceNode(
                                ApplyRegister.node(request, request.raftIndex()),
                                service,
                                List.copyOf(checks.getOrDefault(new InstanceKey(request, service.id()), List.of()))));
            }
        }
        services.forEach((key, instances) -> transaction.put(
                ImportedCatalog.SERVICES,
                new ImportedService(
                        key.getFirst(),
                        ImportedCatalog.service(instances.getFirst()).service(),
                        instances.stream()
                                .sorted(ImportedCatalog.BY_NODE_AND_ID)
                                .toList(),
                        transaction.index())));
    }
}
