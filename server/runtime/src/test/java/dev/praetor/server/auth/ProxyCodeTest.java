package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.server.TestServer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lua, Wasm and raw Envoy configuration require {@code mesh:write}. */
class ProxyCodeTest {

    private static final String DENIED = "lacks permission 'mesh:write'";
    private static final String RULES = "service_prefix 'web' { policy = 'write' } node 'n' { policy = 'write' }";
    private static final String LUA = """
        'EnvoyExtensions': [{'Name': 'builtin/lua', 'Arguments': {'Listener': 'inbound', 'Script': 'x = 1'}}]
        """;
    private static final String TRACING = "'Config': {'envoy_tracing_json': '{}'}";
    private static final String UPSTREAM = "'Upstreams': [{'DestinationName': 'db', 'LocalBindPort': 2, 'Config': ";
    private static final String PATCH = """
        'EnvoyExtensions': [{'Name': 'builtin/property-override', 'Arguments': {'Patches': [{'Op': 'add',
         'ResourceFilter': {'ResourceType': 'listener', 'TrafficDirection': 'inbound'},
        """;

    private final AclServer acl = new AclServer();
    private final String narrow = acl.secret(RULES);
    private final String wide = acl.secret(RULES + " mesh = 'write'");

    @AfterEach
    void close() {
        acl.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                LUA,
                "'EnvoyExtensions': [{'Name': 'builtin/wasm'}]",
                PATCH + "'Path': '/filter_chains', 'vALUE': [{'name': 'own'}]}]}}]",
                "'Config': {'envoy_bootstrap_json_tpl': '{}'}",
                "'Config': {'ENVOY_Local_Cluster_JSON': ['{}']}",
                "'Config': {'envoy_publ\u0131c_li\u017ftener_json': '{}'}",
                "'Config': {'ENVOY_TRACING_JSON': '', 'envoy_tracing_json': '{}'}",
                UPSTREAM + "{'envoy_listener_json': '{}'}}]",
                UPSTREAM + "{'EnvoyClusterJSON': '{}'}}]",
                UPSTREAM + "{'_envoy__clu\u017fterj_son': ['{}']}}]"
            })
    void registrationsAndTransactionsNeedMeshWrite(String settings) {
        assertThat(register(narrow, "p", settings)).contains(DENIED);
        assertThat(register(wide, "p", settings)).isEmpty();

        String operation = "{'Service': {'Verb': 'set', 'Node': 'n', " + proxy("q", settings) + "}}";
        assertThat(acl.txn(narrow, operation).errors()).asString().contains(DENIED);
        assertThat(acl.txn(wide, operation).errors()).isNull();
        assertThat(acl.txn(narrow, operation.replace("'set'", "'delete'")).errors())
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Config': {'protocol': 'http', 'envoy_stats_tags': ['a=b'], 'envoy_tracing_json': ''}",
                UPSTREAM + "{'limits': {'max_connections': 1}, 'envoy_cluster_json': null}}]",
                "'EnvoyExtensions': [{'Name': 'builtin/ext-authz'}]",
                PATCH + "'Path': '/per_connection_buffer_limit_bytes', 'Value': 1024}]}}]"
            })
    void otherSettingsNeedOnlyServiceWrite(String settings) {
        assertThat(register(narrow, "p", settings)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                LUA,
                "'UpstreamConfig': {'Defaults': {'EnvoyListenerJSON': '{}'}}",
                "'UpstreamConfig': {'Overrides': [{'Name': 'db', 'EnvoyClusterJSON': '{}'}]}"
            })
    void configEntriesNeedMeshWrite(String settings) {
        assertThat(acl.start(ConfigMethods.APPLY, narrow, defaults(settings)).error())
                .contains(DENIED);
        String batch = "'Writes': [{'Op': 'upsert', " + defaults(settings) + "}]";
        assertThat(acl.start(ConfigMethods.APPLY_BATCH, narrow, batch).error()).contains(DENIED);
        assertThat(acl.call(ConfigMethods.APPLY, wide, defaults(settings))).isTrue();
        assertThat(acl.start(ConfigMethods.DELETE, narrow, defaults(settings)).failed())
                .isFalse();
    }

    @Test
    void rollbackCanRemoveCodeButNotRestoreIt() {
        String rollback = "'Kind': 'config', 'Names': {'Name': 'service-defaults/web'}, 'To': '%d'";
        long without = acl.state().index();
        acl.asRoot(ConfigMethods.APPLY, defaults(LUA));
        long with = acl.state().index();
        acl.server.advance(Duration.ofSeconds(1));

        acl.call(HistoryMethods.ROLLBACK, narrow, rollback.formatted(without));

        assertThat(acl.start(HistoryMethods.ROLLBACK, narrow, rollback.formatted(with))
                        .error())
                .contains(DENIED);
    }

    @Test
    void agentCanSyncCodeFromCentralConfiguration() {
        acl.asRoot(ConfigMethods.APPLY, "'Entry': {'Kind': 'proxy-defaults', 'Name': 'global', " + TRACING + "}");
        acl.asRoot(ConfigMethods.APPLY, defaults(LUA + ", 'UpstreamConfig': {'Defaults': {'EnvoyClusterJSON': '{}'}}"));
        String merged = LUA + ", " + TRACING + ", " + UPSTREAM + "{'envoy_cluster_json': '{}'}}]";

        assertThat(register(narrow, "p", merged)).isEmpty();
        assertThat(register(narrow, "p", merged.replace("x = 1", "x = 2"))).contains(DENIED);
        assertThat(register(narrow, "p", merged.replace("envoy_tracing", "envoy_stats_config")))
                .contains(DENIED);
    }

    @Test
    void storedProxyCanKeepItsCodeButNotChangeOrCopyIt() {
        assertThat(register(AclServer.ROOT, "p", TRACING)).isEmpty();

        assertThat(register(narrow, "p", TRACING + ", 'LocalServicePort': 81")).isEmpty();
        assertThat(register(narrow, "p", TRACING.replace("{}", "{ }"))).contains(DENIED);
        assertThat(register(narrow, "other", TRACING)).contains(DENIED);

        assertThat(register(narrow, "p", "'LocalServicePort': 81")).isEmpty();
        assertThat(register(narrow, "p", TRACING)).contains(DENIED);
    }

    /** Returns the error, or an empty string. */
    private String register(String secret, String id, String settings) {
        TestServer.Call<?> call = acl.start(
                CatalogMethods.REGISTER, secret, "'Node': 'n', 'Address': '127.0.0.1', " + proxy(id, settings));
        return call.failed() ? call.error() : "";
    }

    private static String proxy(String id, String settings) {
        return "'Service': {'Kind': 'connect-proxy', 'ID': '" + id + "', 'Service': 'web-proxy', 'Port': 1,"
                + " 'Proxy': {'DestinationServiceName': 'web', " + settings + "}}";
    }

    private static String defaults(String settings) {
        return "'Entry': {'Kind': 'service-defaults', 'Name': 'web', " + settings + "}";
    }
}
