package dev.praetor.state;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.request.Paging;
import dev.praetor.state.catalog.CountHealth;
import dev.praetor.state.catalog.CountUsage;
import dev.praetor.state.catalog.GetNodeInfo;
import dev.praetor.state.catalog.GetNodeServices;
import dev.praetor.state.catalog.ListAllCheckServiceNodes;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.catalog.ListChecksInState;
import dev.praetor.state.catalog.ListHealthByService;
import dev.praetor.state.catalog.ListInstances;
import dev.praetor.state.catalog.ListInstancesAtAddress;
import dev.praetor.state.catalog.ListNodeChecks;
import dev.praetor.state.catalog.ListNodeInfos;
import dev.praetor.state.catalog.ListNodes;
import dev.praetor.state.catalog.ListNodesAtAddress;
import dev.praetor.state.catalog.ListReadableServices;
import dev.praetor.state.catalog.ListServiceChecks;
import dev.praetor.state.catalog.ListServiceInstances;
import dev.praetor.state.catalog.ListServices;
import dev.praetor.state.catalog.SummarizeCatalog;
import dev.praetor.state.config.GetConfigEntry;
import dev.praetor.state.config.HealthWithThresholds;
import dev.praetor.state.config.ListConfigEntries;
import dev.praetor.state.config.ListEntriesOfKinds;
import dev.praetor.state.config.PageHealth;
import dev.praetor.state.coordinate.ListCoordinates;
import dev.praetor.state.coordinate.ListNodeCoordinates;
import dev.praetor.state.federation.GetFederationState;
import dev.praetor.state.federation.ListFederationStates;
import dev.praetor.state.interest.Query;
import dev.praetor.state.join.GetClusterTrust;
import dev.praetor.state.kv.GetKey;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.kv.ListKeyNames;
import dev.praetor.state.kv.PageKeys;
import dev.praetor.state.query.GetPreparedQuery;
import dev.praetor.state.query.ListPreparedQueries;
import dev.praetor.state.session.GetSession;
import dev.praetor.state.session.ListNodeSessions;
import dev.praetor.state.session.ListSessions;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Every kind of query about every name that {@link RandomCommands} uses, and about some that it does not. */
final class AllQueries {

    private static final Map<String, String> RACK = Map.of("rack", "r1");

    private AllQueries() {}

    static List<Query<?>> list() {
        List<Query<?>> queries = new ArrayList<>();
        List<String> keys = new ArrayList<>(RandomCommands.KEYS);
        keys.add("nowhere");
        for (String key : keys) {
            queries.add(new GetKey(Bytes.of(key)));
            queries.add(new PageKeys(
                    Bytes.of(key),
                    Bytes.of(key),
                    false,
                    Bytes.EMPTY,
                    new Paging(Bytes.of("a/"), 2, false),
                    Authorizer.everything()));
            queries.add(new ListEntries(Bytes.of(key), Bytes.of(key)));
            queries.add(new ListKeyNames(Bytes.of(key), Bytes.of("/"), Bytes.of(key)));
            queries.add(new ListKeyNames(Bytes.of(key), Bytes.EMPTY, Bytes.of(key)));
            queries.add(new ListEntries(Bytes.of(key), Bytes.EMPTY));
            queries.add(new ListKeyNames(Bytes.of(key), Bytes.of("/"), Bytes.EMPTY));
        }
        for (String session : RandomCommands.SESSIONS) {
            queries.add(new GetSession(session));
        }
        queries.add(new ListSessions());
        for (String query : RandomCommands.QUERIES) {
            queries.add(new GetPreparedQuery(query));
        }
        queries.add(new ListPreparedQueries());
        queries.add(new GetFederationState("dc2"));
        queries.add(new ListFederationStates());
        queries.add(new ListEntriesOfKinds(new TreeSet<>(RandomCommands.ENTRY_KINDS)));
        for (String kind : RandomCommands.ENTRY_KINDS) {
            queries.add(new ListConfigEntries(kind));
            queries.add(new GetConfigEntry(kind, "web"));
        }
        queries.add(new ListNodes(Scope.LOCAL));
        queries.add(new ListCoordinates());
        queries.add(new GetClusterTrust());
        queries.add(new ListNodeInfos(Scope.LOCAL));
        queries.add(new ListAllCheckServiceNodes(Scope.LOCAL));
        queries.add(new SummarizeCatalog());
        queries.add(new CountUsage());
        queries.add(new CountHealth(Authorizer.everything(), true));
        queries.add(new ListReadableServices(Scope.LOCAL, RACK, Authorizer.everything()));
        for (List<String> names : List.of(List.<String>of(), List.of("web"))) {
            queries.add(new PageHealth(
                    new HealthWithThresholds(new ListHealthByService(names), true),
                    new Paging(Bytes.EMPTY, 2, false),
                    Authorizer.everything(),
                    UnaryOperator.identity()));
        }
        queries.add(new ListServices());
        queries.add(new ListInstances(Scope.LOCAL, Map.of()));
        queries.add(new ListInstancesAtAddress(Scope.LOCAL, "10.1.0.1"));
        queries.add(new ListNodesAtAddress(Scope.LOCAL, "10.0.0.1"));
        queries.add(new ListServices(RACK));
        List<String> nodes = new ArrayList<>(RandomCommands.NODES);
        nodes.add("nowhere");
        for (String node : nodes) {
            queries.add(new ListNodeSessions(node));
            queries.add(new ListNodeChecks(Scope.LOCAL, node));
            queries.add(new ListNodeCoordinates(node));
            queries.add(new GetNodeInfo(Scope.LOCAL, node));
            queries.add(new GetNodeServices(node));
        }
        for (String id : List.of("aa", "a", "abaaaaaa-0000-0000-0000-000000000002", "AAAAAAAA")) {
            queries.add(new GetNodeServices(id));
        }
        List<String> services = new ArrayList<>(RandomCommands.SERVICES);
        services.add("nowhere");
        for (String service : services) {
            for (boolean connect : new boolean[] {false, true}) {
                queries.add(new ListServiceInstances(service, connect));
                queries.add(new ListCheckServiceNodes(service, connect));
            }
            queries.add(new ListServiceChecks(service, Map.of()));
            queries.add(new ListServiceChecks(service, RACK));
        }
        for (String status : List.of("any", "passing", "warning", "critical", "odd", "none")) {
            queries.add(new ListChecksInState(status, Map.of()));
            queries.add(new ListChecksInState(status, RACK));
        }
        return queries;
    }
}
