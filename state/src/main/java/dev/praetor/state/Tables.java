package dev.praetor.state;

import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.session.Session;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.catalog.ServiceSummary;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.coordinate.CoordinateTables;
import dev.praetor.state.federation.FederationTables;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.kv.Tombstone;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.operator.AutopilotTable;
import dev.praetor.state.query.QueryTables;
import dev.praetor.state.session.SessionCheck;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Extinction;
import dev.praetor.state.system.Mark;
import dev.praetor.state.system.SystemTables;
import dev.praetor.state.table.Table;
import java.util.List;

/** All tables of the state. Their names are those of {@link dev.praetor.state.interest.Interest.Table}. */
public final class Tables {

    public static final Table<DirEntry> KEYS = KeyTables.KEYS;
    public static final Table<Tombstone> TOMBSTONES = KeyTables.TOMBSTONES;
    public static final Table<Session> SESSIONS = SessionTables.SESSIONS;
    public static final Table<SessionCheck> SESSION_CHECKS = SessionTables.SESSION_CHECKS;
    public static final Table<Node> NODES = CatalogTables.NODES;
    public static final Table<ServiceInstance> SERVICES = CatalogTables.SERVICES;
    public static final Table<HealthCheck> CHECKS = CatalogTables.CHECKS;
    public static final Table<ServiceSummary> SERVICE_NAMES = CatalogTables.SERVICE_NAMES;
    public static final Table<Mark> MARKS = SystemTables.MARKS;
    public static final Table<Extinction> EXTINCTIONS = SystemTables.EXTINCTIONS;
    public static final Table<Counter> COUNTERS = SystemTables.COUNTERS;
    public static final Table<Coordinate> COORDINATES = CoordinateTables.COORDINATES;
    public static final Table<AutopilotConfig> AUTOPILOT = AutopilotTable.AUTOPILOT;

    public static final Table<KeptRecord> KEPT = KeptTables.KEPT;

    public static final Table<ACLToken> ACL_TOKENS = AclTables.TOKENS;
    public static final Table<ACLPolicy> ACL_POLICIES = AclTables.POLICIES;
    public static final Table<ACLRole> ACL_ROLES = AclTables.ROLES;
    public static final Table<ACLBindingRule> ACL_BINDING_RULES = AclTables.BINDING_RULES;
    public static final Table<ACLAuthMethod> ACL_AUTH_METHODS = AclTables.AUTH_METHODS;

    public static final Table<PreparedQuery> PREPARED_QUERIES = QueryTables.QUERIES;

    public static final Table<FederationState> FEDERATION_STATES = FederationTables.STATES;

    public static final Table<ConfigEntry> CONFIG_ENTRIES = ConfigTables.ENTRIES;

    /** All tables, in position order. */
    public static final List<Table<?>> ALL = StateModules.SCHEMA.tables();

    private Tables() {}
}
