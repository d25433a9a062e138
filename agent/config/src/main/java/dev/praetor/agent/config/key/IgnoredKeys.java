package dev.praetor.agent.config.key;

import static java.time.Duration.ZERO;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Consul's settings that have no effect in Praetor. Warnings follow the order of the declarations. */
public final class IgnoredKeys {

    public static final KeyGroup ENTERPRISE =
            new KeyGroup("Consul Enterprise only; ignored with a warning", Scope.LOCAL);

    /** The description is the reason to log. An unimplemented security setting must be rejected instead. */
    public static final KeyGroup UNIMPLEMENTED = new KeyGroup("Ignored with a warning", Scope.LOCAL);

    public static final KeyGroup INTERNAL = new KeyGroup("Internal to Consul; ignored", Scope.LOCAL);
    static final KeyGroup UNUSED = new KeyGroup("Ignored", Scope.LOCAL);
    static final KeyGroup REJECTED = new KeyGroup("Rejected", Scope.LOCAL);

    private static final String NO_HCP = "HCP integration is not supported";
    private static final String NO_PROXIES =
            "managed proxies do not exist; sidecars use ports.sidecar_min_port and ports.sidecar_max_port";

    public static final Key<String> UPGRADE_VERSION_TAG;
    public static final Key<Boolean> DISABLE_UPGRADE_MIGRATION;
    public static final Key<Integer> PROXY_MAX_PORT;
    public static final Key<Integer> PROXY_MIN_PORT;
    public static final Key<String> LOGSTORE_BACKEND;
    public static final Key<Map<String, Object>> BOLTDB;
    public static final Key<Long> WAL_SEGMENT_SIZE_MB;
    public static final Key<Duration> VERIFICATION_INTERVAL;
    public static final Key<String> SEGMENT;
    public static final Key<List<Map<String, Object>>> SEGMENTS;
    public static final Key<Boolean> AUDIT_RPC;

    static {
        ENTERPRISE.text("partition", "");
        UPGRADE_VERSION_TAG = ENTERPRISE.text("autopilot.upgrade_version_tag", "", "AutopilotUpgradeVersionTag");
        DISABLE_UPGRADE_MIGRATION =
                ENTERPRISE.flag("autopilot.disable_upgrade_migration", false, "AutopilotDisableUpgradeMigration");
        ENTERPRISE.reloadable().flag("dns_config.prefer_namespace", false);
        ENTERPRISE.flag("acl.msp_disable_bootstrap", false);
        ENTERPRISE.reloadable().objects("acl.tokens.managed_service_provider", Kind.ANYTHINGS);
        ENTERPRISE.reloadable().object("global_registry", Kind.ANY);
        ENTERPRISE.text("license_path", "");
        ENTERPRISE.flag("reporting.license.enabled", false, "Reporting.License.Enabled");

        UNIMPLEMENTED.object("cloud", Kind.OBJECT).doc(NO_HCP);
        UNIMPLEMENTED.text("cloud.auth_url", "", "Cloud.AuthURL");
        UNIMPLEMENTED.text("cloud.client_id", "", "Cloud.ClientID");
        UNIMPLEMENTED.text("cloud.client_secret", "");
        UNIMPLEMENTED.text("cloud.hostname", "", "Cloud.Hostname");
        UNIMPLEMENTED.text("cloud.management_token", "");
        UNIMPLEMENTED.text("cloud.node_id", "");
        UNIMPLEMENTED.text("cloud.node_name", "");
        UNIMPLEMENTED.text("cloud.resource_id", "", "Cloud.ResourceID");
        UNIMPLEMENTED.text("cloud.scada_address", "", "Cloud.ScadaAddress");
        UNIMPLEMENTED
                .flag("connect.enable_serverless_plugin", false)
                .doc("Envoy extensions replace the serverless plugin");
        UNIMPLEMENTED.flag("disable_kv_key_validation", true).doc("key names are never validated");
        UNIMPLEMENTED.strings("experiments", List.of(), "Experiments").doc("Praetor has no experimental features");
        UNIMPLEMENTED.object("feature_gates", Kind.OBJECT).doc("Praetor has no experimental features");
        UNIMPLEMENTED.object("feature_gates.bootstrap", Kind.ANY);
        UNIMPLEMENTED
                .duration("federation_state_anti_entropy_sync_interval", ZERO)
                .doc("federation states are sent whenever they change");
        PROXY_MAX_PORT = UNIMPLEMENTED.integer("ports.proxy_max_port", 20_255).doc(NO_PROXIES);
        PROXY_MIN_PORT = UNIMPLEMENTED.integer("ports.proxy_min_port", 20_000).doc(NO_PROXIES);
        UNIMPLEMENTED.object("raft_logstore", Kind.OBJECT).doc("there is only one Raft log backend");
        LOGSTORE_BACKEND = UNIMPLEMENTED.text("raft_logstore.backend", "default", "RaftLogStoreConfig.Backend");
        BOLTDB = UNIMPLEMENTED.object("raft_logstore.boltdb", Kind.OBJECT);
        WAL_SEGMENT_SIZE_MB = UNIMPLEMENTED.number("raft_logstore.wal.segment_size_mb", 64);
        VERIFICATION_INTERVAL = UNIMPLEMENTED.duration(
                "raft_logstore.verification.interval", ZERO, "RaftLogStoreConfig.Verification.Interval");
        UNIMPLEMENTED.flag("raft_logstore.boltdb.no_freelist_sync", false, "RaftLogStoreConfig.BoltDB.NoFreelistSync");
        UNIMPLEMENTED.flag("raft_logstore.disable_log_cache", false, "RaftLogStoreConfig.DisableLogCache");
        UNIMPLEMENTED.flag("raft_logstore.verification.enabled", false, "RaftLogStoreConfig.Verification.Enabled");
        UNIMPLEMENTED
                .flag("raft_prevote_disabled", false, "RaftPreVoteDisabled")
                .doc("pre-vote is always enabled");
        circonus("telemetry.circonus_api_app", "Telemetry.CirconusAPIApp");
        circonus("telemetry.circonus_api_token");
        circonus("telemetry.circonus_api_url", "Telemetry.CirconusAPIURL");
        circonus("telemetry.circonus_broker_id", "Telemetry.CirconusBrokerID");
        circonus("telemetry.circonus_broker_select_tag", "Telemetry.CirconusBrokerSelectTag");
        circonus("telemetry.circonus_check_display_name", "Telemetry.CirconusCheckDisplayName");
        circonus("telemetry.circonus_check_force_metric_activation", "Telemetry.CirconusCheckForceMetricActivation");
        circonus("telemetry.circonus_check_id", "Telemetry.CirconusCheckID");
        circonus("telemetry.circonus_check_instance_id", "Telemetry.CirconusCheckInstanceID");
        circonus("telemetry.circonus_check_search_tag", "Telemetry.CirconusCheckSearchTag");
        circonus("telemetry.circonus_check_tags", "Telemetry.CirconusCheckTags");
        circonus("telemetry.circonus_submission_interval", "Telemetry.CirconusSubmissionInterval");
        circonus("telemetry.circonus_submission_url", "Telemetry.CirconusSubmissionURL");
        UNIMPLEMENTED
                .duration("telemetry.certificate.cache_duration", ZERO)
                .doc("certificate metrics are always current");
        UNIMPLEMENTED
                .flag("telemetry.certificate.exclude_auto_renewable", false)
                .doc("a certificate that renews itself is logged only if its renewal fails");
        UNIMPLEMENTED
                .integer("telemetry.certificate.info_threshold_days", 0)
                .doc("logging starts at telemetry.certificate.warning_threshold_days");
        UNIMPLEMENTED.reloadable().flag("ui_config.hcp_enabled", false).doc(NO_HCP);

        UNUSED.flag("auto_config.authorization.static.allow_reuse", false, "AutoConfig.Authorizer.AllowReuse");
        UNUSED.flag("disable_anonymous_signature", false, "DisableAnonymousSignature")
                .inDev(true);
        UNUSED.flag("disable_update_check", false, "DisableUpdateCheck");
        UNUSED.flag("telemetry.disable_per_tenancy_usage_metrics", false, "Telemetry.DisablePerTenancyUsageMetrics");
        UNUSED.flag("telemetry.retry_failed_connection", true, "Telemetry.RetryFailedConfiguration");

        INTERNAL.duration("ae_interval", ZERO);
        INTERNAL.duration("check_deregister_interval_min", ZERO);
        INTERNAL.duration("check_reap_interval", ZERO);
        INTERNAL.object("consul", Kind.OBJECT);
        INTERNAL.integer("consul.coordinate.update_batch_size", 0);
        INTERNAL.integer("consul.coordinate.update_max_batches", 0);
        INTERNAL.duration("consul.coordinate.update_period", ZERO);
        INTERNAL.duration("consul.raft.election_timeout", ZERO);
        INTERNAL.duration("consul.raft.heartbeat_timeout", ZERO);
        INTERNAL.duration("consul.raft.leader_lease_timeout", ZERO);
        INTERNAL.duration("consul.server.health_interval", ZERO);
        INTERNAL.text("revision", "");
        INTERNAL.integer("segment_limit", 0);
        INTERNAL.integer("segment_name_limit", 0);
        INTERNAL.duration("sync_coordinate_interval_min", ZERO);
        INTERNAL.decimal("sync_coordinate_rate_target", 0);
        INTERNAL.text("version", "");
        INTERNAL.text("version_metadata", "");
        INTERNAL.text("version_prerelease", "");

        AUDIT_RPC = REJECTED.flag("audit.rpc_enabled", false);
        SEGMENT = REJECTED.text("segment", "");
        SEGMENTS = REJECTED.objects("segments", Kind.OBJECTS);
        REJECTED.text("segments[].advertise", "");
        REJECTED.text("segments[].bind", "");
        REJECTED.text("segments[].name", "");
        REJECTED.integer("segments[].port", 0);
        REJECTED.flag("segments[].rpc_listener", false);
    }

    private IgnoredKeys() {}

    private static void circonus(String name, String... debugFields) {
        UNIMPLEMENTED.text(name, "", debugFields).doc("metrics are not sent to Circonus");
    }
}
