package dev.praetor.state.precondition;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLAuthMethodBatchSetRequest;
import dev.praetor.model.acl.ACLBindingRuleBatchDeleteRequest;
import dev.praetor.model.acl.ACLBindingRuleBatchSetRequest;
import dev.praetor.model.acl.ACLPolicyBatchDeleteRequest;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLRoleBatchDeleteRequest;
import dev.praetor.model.acl.ACLRoleBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateTransition;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.kv.ExpireKeys;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.SetExpiringKey;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnServiceOp;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.backup.BackupStateModule;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.connect.CaStateModule;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import dev.praetor.state.lifecycle.ApplyRegister;
import dev.praetor.state.mesh.VirtualIpStateModule;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.peering.PeeringStateModule;
import dev.praetor.state.query.QueryTables;
import dev.praetor.state.report.ReportStateModule;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Derives from a command alone which facts it can establish, on any state. A command that is not listed here
 * contradicts {@link Fact#EVERYTHING}, which is safe but keeps it from sharing a batch with checked writes.
 */
public final class Effects {

    /** Frequent commands that change nothing that a {@link Fact} describes. */
    private static final Set<CommandType> UNRELATED = Set.of(
            MessageType.COORDINATES,
            MessageType.TOMBSTONE,
            MessageType.SYSTEM_METADATA,
            SystemStateModule.CHECKPOINT,
            MessageType.FEDERATION_STATE,
            CaStateModule.CONNECT_CA,
            CaStateModule.CONNECT_CA_LEAF,
            BackupStateModule.REPORT_BACKUPS,
            HeartbeatStateModule.UPDATE,
            ReportStateModule.REPORT_CONFIG,
            PeeringStateModule.SYNC,
            PeeringStateModule.TRUST_BUNDLE,
            VirtualIpStateModule.ENABLE_VIRTUAL_IPS,
            VirtualIpStateModule.MANUAL_VIRTUAL_IPS);

    private final List<Fact> facts = new ArrayList<>();

    private Effects() {}

    public static List<Fact> of(Command command) {
        Effects effects = new Effects();
        if (!UNRELATED.contains(command.type())) {
            effects.add(command.request());
        }
        return effects.facts;
    }

    private void add(Record request) {
        switch (request) {
            case KVSRequest write -> addKey(write.op(), write.dirEnt().key());
            case SetExpiringKey write -> addKey("set", write.dirEnt().key());
            case ExpireKeys expired -> each(expired.keys(), key -> addKey("delete", key));
            case StoredCandidate start ->
                facts.add(Fact.keys(new NameFilter(start.candidate().prefix(), true)));
            case CandidateTransition update -> {
                if (!update.state().equals(Candidate.ACTIVE)) {
                    facts.add(Fact.keys(new NameFilter(update.prefix(), true)));
                }
            }
            case RegisterRequest register -> addRegistration(register);
            case ClusterRegistration registration -> {
                addRegistration(registration.toCatalog());
                if (registration.replaceChecks()) {
                    facts.add(CatalogFacts.instance(Agentless.NODE, registration.serviceId(), null));
                }
            }
            case DeregisterRequest deregister -> addDeregistration(deregister);
            case TxnRequest transaction -> each(transaction.ops(), this::addOperation);
            case SessionRequest write -> {
                facts.add(Fact.SESSIONS);
                addRow(SessionTables.SESSIONS, write.session().id());
            }
            case PreparedQueryRequest write
            when write.query() != null ->
                addRow(QueryTables.QUERIES, write.query().id());
            case ConfigEntryRequest write
            when write.entry() != null ->
                facts.add(Fact.entry(write.entry().kind(), write.entry().name()));
            case ConfigBatchRequest batch -> batch.writesOrEmpty().forEach(this::add);
            case ACLTokenBatchSetRequest batch ->
                each(batch.tokens(), row -> addRow(AclTables.TOKENS, row.accessorId()));
            case ACLTokenBatchDeleteRequest batch -> each(batch.tokenIds(), id -> addRow(AclTables.TOKENS, id));
            case ACLPolicyBatchSetRequest batch -> each(batch.policies(), row -> addRow(AclTables.POLICIES, row.id()));
            case ACLPolicyBatchDeleteRequest batch -> each(batch.policyIds(), id -> addRow(AclTables.POLICIES, id));
            case ACLRoleBatchSetRequest batch -> each(batch.roles(), row -> addRow(AclTables.ROLES, row.id()));
            case ACLRoleBatchDeleteRequest batch -> each(batch.roleIds(), id -> addRow(AclTables.ROLES, id));
            case ACLBindingRuleBatchSetRequest batch ->
                each(batch.bindingRules(), row -> addRow(AclTables.BINDING_RULES, row.id()));
            case ACLBindingRuleBatchDeleteRequest batch ->
                each(batch.bindingRuleIds(), id -> addRow(AclTables.BINDING_RULES, id));
            case ACLAuthMethodBatchSetRequest batch ->
                each(batch.authMethods(), row -> addRow(AclTables.AUTH_METHODS, row.name()));
            case RestoreRequest step when !step.op().equals(RestoreRequest.COMMIT) -> {}
            default -> facts.add(Fact.EVERYTHING);
        }
    }

    private void addRow(Table<?> table, String id) {
        facts.add(Fact.row(table, id));
    }

    private void addKey(String verb, Bytes key) {
        NameFilter keys = new NameFilter(key, verb.equals("delete-tree"));
        facts.add(Fact.keys(keys));
        if (verb.equals("lock")) {
            facts.add(LockFacts.acquired(key));
        } else if (verb.equals("unlock") || deletes(verb)) {
            facts.add(LockFacts.released(keys));
        }
    }

    private void addRegistration(RegisterRequest request) {
        facts.add(Fact.SESSIONS);
        addNode(ApplyRegister.node(request), !request.skipNodeUpdate());
        if (request.service() != null) {
            addService(request.node(), request.service(), false);
        }
        for (HealthCheck check : CatalogLimits.requestChecks(request)) {
            facts.add(CatalogFacts.check(request.node(), CatalogFacts.idOf(check), check.serviceId()));
        }
    }

    private void addDeregistration(DeregisterRequest request) {
        facts.add(Fact.SESSIONS);
        if (!request.serviceId().isEmpty()) {
            facts.add(CatalogFacts.instance(request.node(), request.serviceId(), null));
        } else if (!request.checkId().isEmpty()) {
            facts.add(CatalogFacts.check(request.node(), request.checkId(), null));
        } else {
            facts.add(CatalogFacts.node(request.node(), null));
        }
    }

    private void addOperation(TxnOp operation) {
        if (operation.kv() != null) {
            addKey(operation.kv().verb(), operation.kv().dirEnt().key());
            return;
        }
        facts.add(Fact.SESSIONS);
        if (operation.node() != null && deletes(operation.node().verb())) {
            facts.add(CatalogFacts.node(operation.node().node().node(), null));
        } else if (operation.node() != null) {
            addNode(operation.node().node(), true);
        } else if (operation.service() != null) {
            TxnServiceOp write = operation.service();
            addService(write.node(), write.service(), deletes(write.verb()));
        } else if (operation.check() != null) {
            HealthCheck check = operation.check().check();
            String owner = deletes(operation.check().verb()) ? null : check.serviceId();
            facts.add(CatalogFacts.check(check.node(), CatalogFacts.idOf(check), owner));
        } else if (operation.session() != null) {
            addRow(SessionTables.SESSIONS, operation.session().session().id());
        }
    }

    private void addNode(Node node, boolean overwrites) {
        facts.add(CatalogFacts.nodeExists(node.node(), true));
        if (overwrites) {
            facts.add(CatalogFacts.node(node.node(), node));
        }
        if (!node.id().isEmpty()) {
            facts.add(CatalogFacts.nodeId(node.id(), node.node()));
        }
    }

    private void addService(String node, NodeService service, boolean deleted) {
        facts.add(CatalogFacts.instance(node, CatalogFacts.idOf(service), deleted ? null : service.service()));
        facts.add(CatalogFacts.spelling(service.service()));
    }

    private static boolean deletes(String verb) {
        return verb.startsWith("delete");
    }

    static <T> void each(@Nullable List<T> items, Consumer<T> action) {
        if (items != null) {
            items.forEach(action);
        }
    }
}
