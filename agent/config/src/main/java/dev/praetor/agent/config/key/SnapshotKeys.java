package dev.praetor.agent.config.key;

import java.time.Duration;
import java.util.List;

/**
 * The fields of {@link ServerKeys#SNAPSHOT_AGENT}, each named within its own block. They are not in {@link AllKeys}: an
 * agent ignores that block unless it sets {@code embedded}, so the fields are checked only when they are read.
 */
public final class SnapshotKeys {

    private static final KeyGroup KEYS = new KeyGroup("Scheduled snapshots", Scope.CLUSTER);

    public static final Key<Boolean> EMBEDDED = KEYS.flag("embedded", false);
    public static final Key<String> LICENSE_PATH = KEYS.text("license_path", "");
    public static final Key<String> DATACENTER = KEYS.text("datacenter", "");
    public static final Key<String> HTTP_ADDR = KEYS.text("http_addr", "");
    public static final Key<String> TOKEN = KEYS.text("token", "");
    public static final Key<String> TOKEN_FILE = KEYS.text("token_file", "");
    public static final Key<String> CA_FILE = KEYS.text("ca_file", "");
    public static final Key<String> CA_PATH = KEYS.text("ca_path", "");
    public static final Key<String> CERT_FILE = KEYS.text("cert_file", "");
    public static final Key<String> KEY_FILE = KEYS.text("key_file", "");
    public static final Key<String> TLS_SERVER_NAME = KEYS.text("tls_server_name", "");

    // The snapshot block.
    public static final Key<Duration> INTERVAL = KEYS.duration("interval", Duration.ofHours(1));
    public static final Key<Integer> RETAIN = KEYS.integer("retain", 30);
    public static final Key<List<String>> RECIPIENTS = KEYS.strings("recipients", List.of());
    public static final Key<Boolean> STALE = KEYS.flag("stale", false);
    public static final Key<String> SCRATCH_PATH =
            KEYS.text("local_scratch_path", System.getProperty("java.io.tmpdir"));
    public static final Key<String> SERVICE = KEYS.text("service", "consul-snapshot");
    public static final Key<Duration> DEREGISTER_AFTER = KEYS.duration("deregister_after", Duration.ofDays(3));
    public static final Key<String> LOCK_KEY = KEYS.text("lock_key", "consul-snapshot/lock");
    public static final Key<Integer> MAX_FAILURES = KEYS.integer("max_failures", 3);

    // The log block.
    public static final Key<String> LOG_LEVEL = KEYS.text("level", "INFO");
    public static final Key<Boolean> ENABLE_SYSLOG = KEYS.flag("enable_syslog", false);
    public static final Key<String> SYSLOG_FACILITY = KEYS.text("syslog_facility", "LOCAL0");

    // The login block.
    public static final Key<String> AUTH_METHOD = KEYS.text("auth_method", "");
    public static final Key<String> BEARER_TOKEN = KEYS.text("bearer_token", "");
    public static final Key<String> BEARER_TOKEN_FILE = KEYS.text("bearer_token_file", "");

    // The local_storage block.
    public static final Key<String> LOCAL_PATH = KEYS.text("path", ".");

    // The aws_storage block.
    public static final Key<String> S3_BUCKET = KEYS.text("s3_bucket", "");
    public static final Key<String> S3_REGION = KEYS.text("s3_region", "");
    public static final Key<String> S3_ENDPOINT = KEYS.text("s3_endpoint", "");
    public static final Key<String> S3_STATIC_SNAPSHOT_NAME = KEYS.text("s3_static_snapshot_name", "");
    public static final Key<String> S3_KMS_KEY = KEYS.text("s3_kms_key", "");
    public static final Key<String> ACCESS_KEY_ID = KEYS.text("access_key_id", "");
    public static final Key<String> SECRET_ACCESS_KEY = KEYS.text("secret_access_key", "");
    public static final Key<String> SESSION_TOKEN = KEYS.text("session_token", "");
    public static final Key<String> ROLE_ARN = KEYS.text("role_arn", "");
    public static final Key<String> ROLE_SESSION_NAME = KEYS.text("role_session_name", "");
    public static final Key<String> WEB_IDENTITY_TOKEN_FILE = KEYS.text("web_identity_token_file", "");
    public static final Key<String> STS_ENDPOINT = KEYS.text("sts_endpoint", "");
    public static final Key<String> IAM_ENDPOINT = KEYS.text("iam_endpoint", "");
    public static final Key<String> S3_KEY_PREFIX = KEYS.text("s3_key_prefix", "consul-snapshot");
    public static final Key<Boolean> S3_FORCE_PATH_STYLE = KEYS.flag("s3_force_path_style", false);
    public static final Key<Boolean> S3_ENABLE_KMS = KEYS.flag("s3_enable_kms", false);
    public static final Key<Boolean> S3_MANAGED_KEYS = KEYS.flag("s3_server_side_encryption", false);

    private SnapshotKeys() {}
}
