package dev.praetor.agent.config;

import dev.praetor.agent.aws.AwsAccess;
import dev.praetor.agent.backup.S3Destination;
import dev.praetor.agent.backup.S3Settings;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.RedactedUrl;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.LocalDestination;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the storage settings of a {@code snapshot_agent} block. */
final class BackupDestinations {

    private BackupDestinations() {}

    /**
     * Returns the destinations in {@code backup_destinations}, and the one in the older top-level blocks, where S3
     * replaces local storage.
     */
    static List<Destination> read(FreeFormBlock root, Path scratch, Map<String, String> environment)
            throws ConfigException {
        Set<Path> directories = new LinkedHashSet<>();
        Set<S3Settings> buckets = new LinkedHashSet<>();
        FreeFormBlock lists = root.block("backup_destinations");
        for (FreeFormBlock local : lists.blocks("local_storage")) {
            directories.add(directory(local));
        }
        for (FreeFormBlock aws : lists.blocks("aws_storage")) {
            S3Settings listed = s3(aws, scratch, environment);
            if (!isPlaceholder(listed) || listed.access().hasKey()) {
                buckets.add(requireBucket(aws, listed));
            }
        }
        rejectOtherClouds(lists);
        lists.requireKnownKeys();

        FreeFormBlock local = root.block("local_storage");
        Path directory = directory(local);
        FreeFormBlock aws = root.block("aws_storage");
        S3Settings bucket = s3(aws, scratch, environment);
        if (!isPlaceholder(bucket)) {
            buckets.add(requireBucket(aws, bucket));
        } else if (local.hasText()) {
            directories.add(directory);
        }
        rejectOtherClouds(root);
        return Stream.<Destination>concat(
                        directories.stream().map(LocalDestination::new),
                        buckets.stream().map(S3Destination::new))
                .toList();
    }

    private static boolean isPlaceholder(S3Settings settings) {
        return settings.bucket().isEmpty() && settings.region().isEmpty();
    }

    private static Path directory(FreeFormBlock block) throws ConfigException {
        Path directory = block.directory("path", ".");
        block.requireKnownKeys();
        return directory;
    }

    private static S3Settings s3(FreeFormBlock block, Path scratch, Map<String, String> environment)
            throws ConfigException {
        boolean kms = block.flag("s3_enable_kms");
        boolean managedKeys = block.flag("s3_server_side_encryption");
        String kmsKey = block.text("s3_kms_key", "");
        String prefix = block.text("s3_key_prefix", "consul-snapshot").replaceAll("^/+|/+$", "");
        // Accepted for compatibility: no request goes to IAM.
        block.text("iam_endpoint", "");
        S3Settings settings = new S3Settings(
                block.text("s3_bucket", ""),
                block.text("s3_region", ""),
                url(block, "s3_endpoint", environment.getOrDefault("AWS_S3_ENDPOINT", "")),
                block.flag("s3_force_path_style"),
                prefix.isEmpty() ? "" : prefix + "/",
                block.text("s3_static_snapshot_name", ""),
                kms ? "aws:kms" : managedKeys ? "AES256" : "",
                kmsKey,
                access(block),
                scratch);
        block.requireKnownKeys();
        if (!kms && !kmsKey.isEmpty()) {
            throw block.invalid("s3_kms_key", "requires s3_enable_kms = true");
        }
        return settings;
    }

    private static AwsAccess access(FreeFormBlock block) throws ConfigException {
        AwsAccess access = new AwsAccess(
                block.text("access_key_id", "").strip(),
                block.text("secret_access_key", "").strip(),
                block.text("session_token", "").strip(),
                block.text("role_arn", ""),
                block.text("role_session_name", ""),
                block.text("web_identity_token_file", ""),
                url(block, "sts_endpoint", ""));
        if (access.accessKeyId().isEmpty() != access.secretAccessKey().isEmpty()) {
            throw block.invalid("access_key_id", "and secret_access_key must be set together");
        }
        if (access.roleArn().isEmpty() && !access.webIdentityTokenFile().isEmpty()) {
            throw block.invalid("web_identity_token_file", "requires role_arn");
        }
        return access;
    }

    private static S3Settings requireBucket(FreeFormBlock block, S3Settings settings) throws ConfigException {
        if (settings.bucket().isEmpty()) {
            throw block.invalid("s3_bucket", "is required");
        }
        if (settings.bucket().contains("/") && !settings.bucket().startsWith("arn:")) {
            throw block.invalid(
                    "s3_bucket",
                    "must be a bucket name, not " + GoQuote.quote(settings.bucket())
                            + "; put the path in s3_key_prefix");
        }
        if (settings.region().isBlank()) {
            throw block.invalid("s3_region", "is required; S3-compatible servers usually accept \"us-east-1\"");
        }
        return settings;
    }

    /** The default scheme is HTTPS. */
    private static String url(FreeFormBlock block, String key, String defaultValue) throws ConfigException {
        String text = block.text(key, defaultValue);
        String url = text.isEmpty() || text.contains("://") ? text : "https://" + text;
        if (!url.isEmpty() && !isEndpoint(url)) {
            if (isEndpoint(url.replace('_', 'a'))) {
                throw block.invalid(
                        key,
                        GoQuote.quote(RedactedUrl.of(text))
                                + " has an underscore in its host name, which the AWS SDK rejects; use an alias or an"
                                + " IP address");
            }
            throw block.invalid(
                    key,
                    "must be an HTTP or HTTPS URL without credentials, not " + GoQuote.quote(RedactedUrl.of(text)));
        }
        return url;
    }

    private static boolean isEndpoint(String url) {
        try {
            URI parsed = new URI(url);
            return (url.startsWith("https://") || url.startsWith("http://"))
                    && parsed.getHost() != null
                    && parsed.getRawUserInfo() == null;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    /** Consul's example configuration has these blocks with empty values. */
    private static void rejectOtherClouds(FreeFormBlock parent) throws ConfigException {
        for (String key : List.of("azure_blob_storage", "google_storage")) {
            if (parent.blocks(key).stream().anyMatch(FreeFormBlock::hasText)) {
                throw parent.invalid(key, "is not supported; use local_storage or aws_storage");
            }
        }
    }
}
