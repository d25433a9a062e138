package dev.praetor.state.command;

import dev.praetor.model.acl.ACLAuthMethodBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLAuthMethodBatchSetRequestCodec;
import dev.praetor.model.acl.ACLBindingRuleBatchDeleteRequest;
import dev.praetor.model.acl.ACLBindingRuleBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLBindingRuleBatchSetRequestCodec;
import dev.praetor.model.acl.ACLPolicyBatchDeleteRequest;
import dev.praetor.model.acl.ACLPolicyBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLPolicyBatchSetRequestCodec;
import dev.praetor.model.acl.ACLRoleBatchDeleteRequest;
import dev.praetor.model.acl.ACLRoleBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLRoleBatchSetRequestCodec;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLTokenBatchSetRequestCodec;
import dev.praetor.model.acl.ACLTokenBootstrapRequestCodec;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.ConfigEntryRequestCodec;
import dev.praetor.model.coordinate.CoordinateBatchCodec;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.federation.FederationStateRequestCodec;
import dev.praetor.model.operator.AutopilotSetConfigRequestCodec;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.operator.SystemMetadataRequestCodec;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.query.PreparedQueryRequestCodec;
import dev.praetor.model.request.DeregisterRequestCodec;
import dev.praetor.model.request.KVSRequest;
import dev.praetor.model.request.KVSRequestCodec;
import dev.praetor.model.request.RegisterRequestCodec;
import dev.praetor.model.request.RestoreRequestCodec;
import dev.praetor.model.request.SessionRequest;
import dev.praetor.model.request.SessionRequestCodec;
import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.model.request.TombstoneRequestCodec;
import dev.praetor.model.request.TxnRequestCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.ApplyAuthMethods;
import dev.praetor.state.acl.ApplyBindingRules;
import dev.praetor.state.acl.ApplyBootstrap;
import dev.praetor.state.acl.ApplyPolicies;
import dev.praetor.state.acl.ApplyRoles;
import dev.praetor.state.acl.ApplyTokens;
import dev.praetor.state.acl.Removal;
import dev.praetor.state.acl.RemoveAuthMethods;
import dev.praetor.state.catalog.ApplyDeregister;
import dev.praetor.state.catalog.ApplyRegister;
import dev.praetor.state.config.ApplyConfigEntry;
import dev.praetor.state.coordinate.ApplyCoordinateBatch;
import dev.praetor.state.federation.ApplyFederationState;
import dev.praetor.state.kv.ApplyKeyCommand;
import dev.praetor.state.kv.ReapTombstones;
import dev.praetor.state.operator.ApplyAutopilot;
import dev.praetor.state.query.ApplyPreparedQuery;
import dev.praetor.state.session.ApplySessionCommand;
import dev.praetor.state.system.ApplySystemMetadata;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.txn.ApplyTxn;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The command types, numbered as in Consul's log and snapshots. Each constant documents its result; a rejected command
 * returns an {@link ApplyError} instead.
 */
public enum MessageType implements CommandType {
    /** Registers a node with a service and checks. Returns nothing. */
    REGISTER(0, RegisterRequestCodec.INSTANCE, new ApplyRegister(), "fsm.register", null),
    /** Deregisters a service, check or node. Returns nothing. */
    DEREGISTER(1, DeregisterRequestCodec.INSTANCE, new ApplyDeregister(), "fsm.deregister", null),
    /**
     * Writes keys. Returns a {@link Boolean} for {@code cas}, {@code delete-cas}, {@code lock} and {@code unlock},
     * otherwise nothing.
     */
    KVS(2, KVSRequestCodec.INSTANCE, new ApplyKeyCommand(), "fsm.kvs", KVSRequest::op),
    /** Creates or destroys a session. Returns the ID as a {@link String} for {@code create}, otherwise nothing. */
    SESSION(3, SessionRequestCodec.INSTANCE, new ApplySessionCommand(), "fsm.session", SessionRequest::op),
    /** Reaps tombstones. Returns nothing. */
    TOMBSTONE(5, TombstoneRequestCodec.INSTANCE, new ReapTombstones(), "fsm.tombstone", TombstoneRequest::op),
    /** Updates node coordinates. Returns nothing. */
    COORDINATES(6, CoordinateBatchCodec.INSTANCE, new ApplyCoordinateBatch(), "fsm.coordinate.batch-update", null),
    /** Writes or deletes a prepared query. Returns nothing. */
    PREPARED_QUERY(
            7,
            PreparedQueryRequestCodec.INSTANCE,
            new ApplyPreparedQuery(),
            "fsm.prepared-query",
            PreparedQueryRequest::op),
    /** Applies a transaction. Returns a {@link dev.praetor.model.txn.TxnResponse}, even if operations failed. */
    TXN(8, TxnRequestCodec.INSTANCE, new ApplyTxn(), "fsm.txn", null),
    /** Replaces the autopilot settings. Returns a {@link Boolean} for {@code cas}, otherwise nothing. */
    AUTOPILOT(9, AutopilotSetConfigRequestCodec.INSTANCE, new ApplyAutopilot(), "fsm.autopilot", null),
    /** Creates the initial management token. Returns nothing. */
    ACL_BOOTSTRAP(
            11, ACLTokenBootstrapRequestCodec.INSTANCE, new ApplyBootstrap(), "fsm.acl.token", always("bootstrap")),
    /** Writes tokens. Returns nothing. */
    ACL_TOKEN_SET(17, ACLTokenBatchSetRequestCodec.INSTANCE, new ApplyTokens(), "fsm.acl.token", always("upsert")),
    /** Deletes tokens. Returns nothing, like the other ACL commands. */
    ACL_TOKEN_DELETE(
            18,
            ACLTokenBatchDeleteRequestCodec.INSTANCE,
            new Removal<>(AclTables.TOKENS, ACLTokenBatchDeleteRequest::tokenIds),
            "fsm.acl.token",
            always("delete")),
    ACL_POLICY_SET(19, ACLPolicyBatchSetRequestCodec.INSTANCE, new ApplyPolicies(), "fsm.acl.policy", always("upsert")),
    ACL_POLICY_DELETE(
            20,
            ACLPolicyBatchDeleteRequestCodec.INSTANCE,
            new Removal<>(AclTables.POLICIES, ACLPolicyBatchDeleteRequest::policyIds),
            "fsm.acl.policy",
            always("delete")),
    ACL_ROLE_SET(23, ACLRoleBatchSetRequestCodec.INSTANCE, new ApplyRoles(), "fsm.acl.role", always("upsert")),
    ACL_ROLE_DELETE(
            24,
            ACLRoleBatchDeleteRequestCodec.INSTANCE,
            new Removal<>(AclTables.ROLES, ACLRoleBatchDeleteRequest::roleIds),
            "fsm.acl.role",
            always("delete")),
    ACL_BINDING_RULE_SET(
            25,
            ACLBindingRuleBatchSetRequestCodec.INSTANCE,
            new ApplyBindingRules(),
            "fsm.acl.bindingrule",
            always("upsert")),
    ACL_BINDING_RULE_DELETE(
            26,
            ACLBindingRuleBatchDeleteRequestCodec.INSTANCE,
            new Removal<>(AclTables.BINDING_RULES, ACLBindingRuleBatchDeleteRequest::bindingRuleIds),
            "fsm.acl.bindingrule",
            always("delete")),
    ACL_AUTH_METHOD_SET(
            27,
            ACLAuthMethodBatchSetRequestCodec.INSTANCE,
            new ApplyAuthMethods(),
            "fsm.acl.authmethod",
            always("upsert")),
    ACL_AUTH_METHOD_DELETE(
            28,
            ACLAuthMethodBatchDeleteRequestCodec.INSTANCE,
            new RemoveAuthMethods(),
            "fsm.acl.authmethod",
            always("delete")),
    /** Writes or deletes a federation state. Returns {@code true}. */
    FEDERATION_STATE(
            30,
            FederationStateRequestCodec.INSTANCE,
            new ApplyFederationState(),
            "fsm.federation_state",
            FederationStateRequest::op),
    /** Writes or deletes a config entry. Returns a {@link Boolean}, or nothing for an unconditional delete. */
    CONFIG_ENTRY(
            22, ConfigEntryRequestCodec.INSTANCE, new ApplyConfigEntry(), "fsm.config_entry", ConfigEntryRequest::op),
    /** Writes or deletes a system metadata entry. Returns nothing. */
    SYSTEM_METADATA(
            31,
            SystemMetadataRequestCodec.INSTANCE,
            new ApplySystemMetadata(),
            "fsm.system_metadata",
            SystemMetadataRequest::op),
    /**
     * One step of a user restore. Returns nothing. Specific to Praetor, with the last number below Consul Enterprise's
     * range. The state machine handles it directly, because it replaces all tables.
     */
    RESTORE(63, RestoreRequestCodec.INSTANCE, MessageType::refuse, "raft.fsm.restore", null);

    private final int number;

    @SuppressWarnings("ImmutableEnumChecker") // codecs hold no state
    private final Codec<? extends Record> codec;

    @SuppressWarnings("ImmutableEnumChecker") // handlers are stateless
    private final CommandHandler<Record> handler;

    private final String metric;

    @SuppressWarnings("ImmutableEnumChecker") // a lambda without state
    private final @Nullable Function<Record, String> operation;

    /**
     * @param number the type byte that precedes the command in the log
     * @param codec encodes the request
     * @param metric the name of the apply timer
     * @param operation extracts the metric's {@code op} label; {@code null} for none
     */
    @SuppressWarnings("unchecked") // the request, handler and operation share one type
    <C extends Record> MessageType(
            int number,
            Codec<C> codec,
            CommandHandler<C> handler,
            String metric,
            @Nullable Function<C, String> operation) {
        this.number = number;
        this.codec = codec;
        this.handler = (CommandHandler<Record>) handler;
        this.metric = metric;
        this.operation = (Function<Record, String>) operation;
    }

    private static <C> Function<C, String> always(String operation) {
        return _ -> operation;
    }

    private static Object refuse(Record request, Transaction transaction) {
        throw new IllegalArgumentException("a restore is not applied within a transaction");
    }

    /** The type byte before the command in the log. */
    @Override
    public int number() {
        return number;
    }

    /**
     * Returns whether a server that does not know this type may skip it. The first release knows neither system
     * metadata nor federation states. Skipping is safe, because {@link dev.praetor.model.removal.RemovalMark} entries
     * change no client response, and that release does not expose the federation states that every leader writes.
     */
    public boolean ignorable() {
        return this == SYSTEM_METADATA || this == FEDERATION_STATE;
    }

    @Override
    public Codec<? extends Record> codec() {
        return codec;
    }

    /** Applies a request of this type; see {@link CommandHandler#apply}. */
    public @Nullable Object apply(Record request, Transaction transaction) {
        return handler.apply(request, transaction);
    }

    /** Returns the name of the apply timer. */
    @Override
    public String metric() {
        return metric;
    }

    /** Returns the request's operation, from a small fixed set, or {@code null} if the type has only one. */
    @Override
    public @Nullable String operation(Record request) {
        return operation == null ? null : operation.apply(request);
    }

    @Override
    public Feature feature() {
        return Feature.BASELINE;
    }
}
