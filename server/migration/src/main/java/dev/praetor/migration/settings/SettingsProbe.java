package dev.praetor.migration.settings;

import dev.praetor.base.Bytes;
import dev.praetor.base.Lists;
import dev.praetor.base.go.GoDuration;
import dev.praetor.migration.standby.ConsulServers;
import dev.praetor.model.acl.ACLAuthorizationResponse;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLReplicationStatus;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.ACLTokenResponse;
import dev.praetor.model.acl.RemoteACLAuthorizationRequest;
import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.KeyListRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.EnrollmentMethods;
import dev.praetor.protocol.FederationMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.SessionRules;
import dev.praetor.server.members.ServerMember;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Infers a Consul server's settings from its responses on the server port. No call changes anything: those that are not
 * reads are invalid on purpose. A setting that cannot be inferred is omitted. Calls block. Owned by one thread.
 *
 * <p>The default intention policy cannot be inferred. {@code Intention.Check} seems to reveal it, but unlike Consul's
 * proxies it ignores {@code default_intention_policy}, and always allows when ACLs are disabled.
 */
final class SettingsProbe {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");

    /** A name for keys and nodes that no rule is expected to mention. */
    private static final String UNUSED = "praetor-settings-probe";

    private static final QueryOptions ANONYMOUS =
            new QueryOptionsBuilder().allowStale(true).build();

    private final ConsulServers consul;
    private final ServerMember server;
    private final SettingsSources sources;
    private final Map<String, String> values = new HashMap<>();

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    SettingsProbe(ConsulServers consul, ServerMember server, SettingsSources sources) {
        this.consul = consul;
        this.server = server;
        this.sources = sources;
    }

    /**
     * Returns the settings that decide whom the server admits. Needs neither a token nor a leader.
     *
     * @param tryPlaintext whether to find {@code verify_incoming}, for which the server logs a warning if it is set
     */
    Map<String, String> admission(boolean tryPlaintext) {
        put(SettingNames.ACL_ENABLED, hasAcls());
        if (tryPlaintext) {
            attempt(this::verifyIncoming);
        }
        if (hasAcls()) {
            attempt(this::aclPolicies);
        }
        attempt(this::autoEncrypt);
        return Map.copyOf(values);
    }

    /** Returns every setting that can be inferred with a management token. */
    Map<String, String> all(String token) {
        admission(true);
        QueryOptions options =
                new QueryOptionsBuilder().token(token).allowStale(true).build();
        put("datacenter", server.datacenter());
        if (!server.tls()) {
            // Both need a CA, and a server with a CA advertises TLS.
            put(SettingNames.VERIFY_OUTGOING, false);
            put(SettingNames.VERIFY_HOSTNAME, false);
        }
        attempt(() -> put(
                SettingNames.CONNECT,
                !failsWith(ErrorCode.MESH_DISABLED, ConnectCaMethods.ROOTS, in(server.datacenter(), options))));
        attempt(() -> put(SettingNames.PEERING, sources.consulHasPeering(token)));
        attempt(this::autoConfig);
        attempt(() -> sessionTtlMin(token));
        if (hasAcls()) {
            attempt(this::keyListPolicy);
            attempt(() -> replication(options));
        } else {
            attempt(() -> primaryByFederationStates(options));
        }
        return Map.copyOf(values);
    }

    private boolean hasAcls() {
        return server.member().tag("acls").equals("1");
    }

    private void verifyIncoming() throws IOException {
        boolean rejected = !sources.acceptsPlaintext(server.rpcAddress());
        // A server without a CA cannot verify anything, so it has closed the connection for another reason.
        if (!rejected || server.tls()) {
            put(SettingNames.VERIFY_INCOMING, rejected);
        }
    }

    /** Anyone may read a token by its secret, and the expanded form names the policies of the responding server. */
    private void aclPolicies() throws IOException {
        ACLTokenResponse anonymous = call(
                AclMethods.TOKEN_READ,
                new ACLTokenGetRequest("anonymous", "secret", true, server.datacenter(), ANONYMOUS));
        if (anonymous.sourceDatacenter().equals(server.datacenter())
                && !anonymous.expanded().agentAclDefaultPolicy().isEmpty()) {
            put(SettingNames.DEFAULT_POLICY, anonymous.expanded().agentAclDefaultPolicy());
            put(SettingNames.DOWN_POLICY, anonymous.expanded().agentAclDownPolicy());
            return;
        }
        // A secondary without token replication lets the primary respond, whose settings may differ.
        List<ACLPolicy> policies = Lists.orEmpty(anonymous.expanded().expandedPolicies());
        List<ACLAuthorizationRequest> unmentioned = Stream.of("event", "keyring", "operator", "session")
                .filter(resource -> policies.stream()
                        .noneMatch(policy ->
                                policy.rules().toLowerCase(Locale.ROOT).contains(resource)))
                .map(resource -> new ACLAuthorizationRequest(resource, UNUSED, "write"))
                .toList();
        List<Boolean> decisions = anonymousMay(unmentioned).stream().distinct().toList();
        if (decisions.size() == 1) {
            put(SettingNames.DEFAULT_POLICY, decisions.getFirst() ? "allow" : "deny");
        }
    }

    private List<Boolean> anonymousMay(List<ACLAuthorizationRequest> requests) throws IOException {
        return call(AclMethods.AUTHORIZE, new RemoteACLAuthorizationRequest(server.datacenter(), requests, ANONYMOUS))
                .stream()
                .map(ACLAuthorizationResponse::allow)
                .toList();
    }

    /** Without the setting, a caller that lacks the {@code list} permission gets a filtered list, not an error. */
    private void keyListPolicy() throws IOException {
        if (anonymousMay(List.of(new ACLAuthorizationRequest("key", UNUSED, "list")))
                .equals(List.of(false))) {
            var list = new KeyListRequest(server.datacenter(), Bytes.of(UNUSED), Bytes.of("/"), ANONYMOUS);
            put(SettingNames.KEY_LIST_POLICY, failsWith(ErrorCode.PERMISSION_DENIED, KvMethods.LIST_KEYS, list));
        }
    }

    private void autoEncrypt() throws IOException {
        enrollment(
                SettingNames.AUTO_ENCRYPT,
                EnrollmentMethods.AUTO_ENCRYPT,
                new CASignRequest(server.datacenter(), "", new WriteRequest(""), false),
                ErrorCode.INVALID_CSR);
    }

    private void autoConfig() throws IOException {
        enrollment(SettingNames.AUTO_CONFIG, EnrollmentMethods.AUTO_CONFIG, Bytes.of(""), ErrorCode.PERMISSION_DENIED);
    }

    /** Sends an empty request, which the server examines only if the feature is enabled. */
    private <Q> void enrollment(String setting, Method<Q, ?> method, Q request, ErrorCode ifEnabled)
            throws IOException {
        if (!server.tls()) {
            put(setting, false);
            return;
        }
        try {
            call(method, request);
        } catch (IOException failure) {
            ErrorCode code = ErrorCode.of(failure);
            if (code != ifEnabled && code != ErrorCode.ENROLLMENT_DISABLED && code != ErrorCode.MESH_DISABLED) {
                throw failure;
            }
            put(setting, code == ifEnabled);
        }
    }

    private void replication(QueryOptions options) throws IOException {
        ACLReplicationStatus status = call(AclMethods.REPLICATION_STATUS, in(server.datacenter(), options));
        if (!status.enabled()) {
            put(SettingNames.PRIMARY_DATACENTER, server.datacenter());
            return;
        }
        put(SettingNames.PRIMARY_DATACENTER, status.sourceDatacenter());
        if (!status.replicationType().isEmpty()) {
            put(SettingNames.TOKEN_REPLICATION, status.replicationType().equals("tokens"));
        }
    }

    /** A federation state records its index in the primary, so only there are both of its indexes always equal. */
    private void primaryByFederationStates(QueryOptions options) throws IOException {
        // The list starts with the nearest datacenter, so a primary never waits for another that is unreachable.
        for (String datacenter : call(CatalogMethods.LIST_DATACENTERS, new DatacentersRequest(options))) {
            List<FederationState> states = Lists.orEmpty(
                    call(FederationMethods.LIST, in(datacenter, options)).states());
            if (!states.isEmpty()
                    && states.stream()
                            .allMatch(state -> state.primaryModifyIndex()
                                    == state.raftIndex().modifyIndex())) {
                put(SettingNames.PRIMARY_DATACENTER, datacenter);
                return;
            }
        }
    }

    /** The TTL is above the fixed maximum, so the error states the allowed range. */
    private void sessionTtlMin(String token) throws IOException {
        var create = new SessionRequest(
                server.datacenter(),
                "create",
                new SessionBuilder().node(UNUSED).ttl("1000h").build(),
                new WriteRequest(token));
        try {
            call(SessionMethods.APPLY, create);
        } catch (IOException rejected) {
            Duration minimum = SessionRules.minTtlIn(String.valueOf(rejected.getMessage()));
            if (minimum == null) {
                throw rejected;
            }
            put(SettingNames.SESSION_TTL_MIN, GoDuration.format(minimum));
        }
    }

    /** Returns false if the call succeeds, and throws if it fails in another way. */
    private <Q> boolean failsWith(ErrorCode code, Method<Q, ?> method, Q request) throws IOException {
        try {
            call(method, request);
            return false;
        } catch (IOException failure) {
            if (ErrorCode.of(failure) != code) {
                throw failure;
            }
            return true;
        }
    }

    private <Q, R> R call(Method<Q, R> method, Q request) throws IOException {
        return consul.query(server.rpcAddress(), method, request);
    }

    private static DCSpecificRequest in(String datacenter, QueryOptions options) {
        return new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", options);
    }

    private void attempt(Step step) {
        try {
            step.run();
        } catch (IOException failure) {
            LOG.atDebug()
                    .addKeyValue("server", server.name())
                    .addKeyValue("error", failure.getMessage())
                    .log("failed to infer a setting of a Consul server");
        }
    }

    private void put(String setting, boolean value) {
        values.put(setting, Boolean.toString(value));
    }

    private void put(String setting, String value) {
        values.put(setting, '"' + value + '"');
    }
}
