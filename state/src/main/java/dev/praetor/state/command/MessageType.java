package dev.praetor.state.command;

import dev.praetor.state.acl.AclModule;
import dev.praetor.state.config.ConfigEntryModule;
import dev.praetor.state.coordinate.CoordinateModule;
import dev.praetor.state.federation.FederationModule;
import dev.praetor.state.kv.KeyModule;
import dev.praetor.state.lifecycle.CatalogModule;
import dev.praetor.state.lifecycle.MarkModule;
import dev.praetor.state.lifecycle.SessionModule;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.operator.AutopilotModule;
import dev.praetor.state.query.PreparedQueryModule;
import dev.praetor.state.system.SystemModule;
import dev.praetor.state.txn.TxnModule;

/** Short names for the baseline command types. Refer to a newer type through the module that declares it. */
public final class MessageType {

    public static final CommandType REGISTER = CatalogModule.REGISTER;
    public static final CommandType DEREGISTER = CatalogModule.DEREGISTER;
    public static final CommandType KVS = KeyModule.KVS;
    public static final CommandType SESSION = SessionModule.SESSION;
    public static final CommandType TOMBSTONE = MarkModule.TOMBSTONE;
    public static final CommandType COORDINATES = CoordinateModule.COORDINATES;
    public static final CommandType PREPARED_QUERY = PreparedQueryModule.PREPARED_QUERY;
    public static final CommandType TXN = TxnModule.TXN;
    public static final CommandType AUTOPILOT = AutopilotModule.AUTOPILOT;
    public static final CommandType ACL_BOOTSTRAP = AclModule.ACL_BOOTSTRAP;
    public static final CommandType ACL_TOKEN_SET = AclModule.ACL_TOKEN_SET;
    public static final CommandType ACL_TOKEN_DELETE = AclModule.ACL_TOKEN_DELETE;
    public static final CommandType ACL_POLICY_SET = AclModule.ACL_POLICY_SET;
    public static final CommandType ACL_POLICY_DELETE = AclModule.ACL_POLICY_DELETE;
    public static final CommandType ACL_ROLE_SET = AclModule.ACL_ROLE_SET;
    public static final CommandType ACL_ROLE_DELETE = AclModule.ACL_ROLE_DELETE;
    public static final CommandType ACL_BINDING_RULE_SET = AclModule.ACL_BINDING_RULE_SET;
    public static final CommandType ACL_BINDING_RULE_DELETE = AclModule.ACL_BINDING_RULE_DELETE;
    public static final CommandType ACL_AUTH_METHOD_SET = AclModule.ACL_AUTH_METHOD_SET;
    public static final CommandType ACL_AUTH_METHOD_DELETE = AclModule.ACL_AUTH_METHOD_DELETE;
    public static final CommandType FEDERATION_STATE = FederationModule.FEDERATION_STATE;
    public static final CommandType CONFIG_ENTRY = ConfigEntryModule.CONFIG_ENTRY;
    public static final CommandType SYSTEM_METADATA = SystemModule.SYSTEM_METADATA;
    public static final CommandType RESTORE = SystemModule.RESTORE;

    private MessageType() {}

    /** Returns every command type of this release, in type number order. */
    public static CommandType[] values() {
        return StateModules.SCHEMA.commands().toArray(CommandType[]::new);
    }
}
