package dev.praetor.state.modules;

import dev.praetor.state.acl.AclStateModule;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.config.ConfigEntryStateModule;
import dev.praetor.state.coordinate.CoordinateStateModule;
import dev.praetor.state.federation.FederationStateModule;
import dev.praetor.state.kv.KeyStateModule;
import dev.praetor.state.lifecycle.CatalogStateModule;
import dev.praetor.state.lifecycle.MarkStateModule;
import dev.praetor.state.lifecycle.SessionStateModule;
import dev.praetor.state.operator.AutopilotStateModule;
import dev.praetor.state.query.PreparedQueryStateModule;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.txn.TxnStateModule;

/** Short names for the baseline command types. Refer to a newer type through the module that declares it. */
public final class MessageType {

    public static final CommandType REGISTER = CatalogStateModule.REGISTER;
    public static final CommandType DEREGISTER = CatalogStateModule.DEREGISTER;
    public static final CommandType KVS = KeyStateModule.KVS;
    public static final CommandType SESSION = SessionStateModule.SESSION;
    public static final CommandType TOMBSTONE = MarkStateModule.TOMBSTONE;
    public static final CommandType COORDINATES = CoordinateStateModule.COORDINATES;
    public static final CommandType PREPARED_QUERY = PreparedQueryStateModule.PREPARED_QUERY;
    public static final CommandType TXN = TxnStateModule.TXN;
    public static final CommandType AUTOPILOT = AutopilotStateModule.AUTOPILOT;
    public static final CommandType ACL_BOOTSTRAP = AclStateModule.ACL_BOOTSTRAP;
    public static final CommandType ACL_TOKEN_SET = AclStateModule.ACL_TOKEN_SET;
    public static final CommandType ACL_TOKEN_DELETE = AclStateModule.ACL_TOKEN_DELETE;
    public static final CommandType ACL_POLICY_SET = AclStateModule.ACL_POLICY_SET;
    public static final CommandType ACL_POLICY_DELETE = AclStateModule.ACL_POLICY_DELETE;
    public static final CommandType ACL_ROLE_SET = AclStateModule.ACL_ROLE_SET;
    public static final CommandType ACL_ROLE_DELETE = AclStateModule.ACL_ROLE_DELETE;
    public static final CommandType ACL_BINDING_RULE_SET = AclStateModule.ACL_BINDING_RULE_SET;
    public static final CommandType ACL_BINDING_RULE_DELETE = AclStateModule.ACL_BINDING_RULE_DELETE;
    public static final CommandType ACL_AUTH_METHOD_SET = AclStateModule.ACL_AUTH_METHOD_SET;
    public static final CommandType ACL_AUTH_METHOD_DELETE = AclStateModule.ACL_AUTH_METHOD_DELETE;
    public static final CommandType FEDERATION_STATE = FederationStateModule.FEDERATION_STATE;
    public static final CommandType CONFIG_ENTRY = ConfigEntryStateModule.CONFIG_ENTRY;
    public static final CommandType SYSTEM_METADATA = SystemStateModule.SYSTEM_METADATA;
    public static final CommandType RESTORE = SystemStateModule.RESTORE;

    private MessageType() {}

    /** Returns every command type of this release, in type number order. */
    public static CommandType[] values() {
        return StateModules.SCHEMA.commands().toArray(CommandType[]::new);
    }
}
