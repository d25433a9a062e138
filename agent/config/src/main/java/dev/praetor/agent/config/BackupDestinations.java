package dev.praetor.agent.config;

import dev.praetor.agent.aws.AwsAccess;
import dev.praetor.agent.backup.S3Destination;
import dev.praetor.agent.backup.S3Settings;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.SnapshotKeys;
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
        Path directory = block.directory(SnapshotKeys.LOCAL_PATH);
        block.requireKnownKeys();
        return directory;
    }

    private static S3Settings s3(FreeFormBlock block, Path scratch, Map<String, String> environment)
            throws ConfigException {
        boolean kms = block.get(SnapshotKeys.S3_ENABLE_KMS);
        boolean managedKeys = block.get(SnapshotKeys.S3_MANAGED_KEYS);
        String kmsKey = block.get(SnapshotKeys.S3_KMS_KEY);
        String prefix = block.get(SnapshotKeys.S3_KEY_PREFIX).replaceAll("^/+|/+$", "");
        // Accepted for compatibility: no request goes to IAM.
        block.get(SnapshotKeys.IAM_ENDPOINT);
        S3Settings settings = new S3Settings(
                block.get(SnapshotKeys.S3_BUCKET),
                block.get(SnapshotKeys.S3_REGION),
                url(block, SnapshotKeys.S3_ENDPOINT, environment.getOrDefault("AWS_S3_ENDPOINT", "")),
                block.get(SnapshotKeys.S3_FORCE_PATH_STYLE),
                prefix.isEmpty() ? "" : prefix + "/",
                block.get(SnapshotKeys.S3_STATIC_SNAPSHOT_NAME),
                kms ? "aws:kms" : managedKeys ? "AES256" : "",
                kmsKey,
                access(block),
                scratch);
        block.requireKnownKeys();
        if (!kms && !kmsKey.isEmpty()) {
            throw block.invalid(SnapshotKeys.S3_KMS_KEY, "requires s3_enable_kms = true");
        }
        return settings;
    }

    private static AwsAccess access(FreeFormBlock block) throws ConfigException {
        AwsAccess access = new AwsAccess(
                block.get(SnapshotKeys.ACCESS_KEY_ID).strip(),
                block.get(SnapshotKeys.SECRET_ACCESS_KEY).strip(),
                block.get(SnapshotKeys.SESSION_TOKEN).strip(),
                block.get(SnapshotKeys.ROLE_ARN),
                block.get(SnapshotKeys.ROLE_SESSION_NAME),
                block.get(SnapshotKeys.WEB_IDENTITY_TOKEN_FILE),
                url(block, SnapshotKeys.STS_ENDPOINT, ""));
        if (access.accessKeyId().isEmpty() != access.secretAccessKey().isEmpty()) {
            throw block.invalid(SnapshotKeys.ACCESS_KEY_ID, "and secret_access_key must be set together");
        }
        if (access.roleArn().isEmpty() && !access.webIdentityTokenFile().isEmpty()) {
            throw block.invalid(SnapshotKeys.WEB_IDENTITY_TOKEN_FILE, "requires role_arn");
        }
        return access;
    }

    private static S3Settings requireBucket(FreeFormBlock block, S3Settings settings) throws ConfigException {
        if (settings.bucket().isEmpty()) {
            throw block.invalid(SnapshotKeys.S3_BUCKET, "is required");
        }
        if (settings.bucket().contains("/") && !settings.bucket().startsWith("arn:")) {
            throw block.invalid(
                    SnapshotKeys.S3_BUCKET,
                    "must be a bucket name, not " + GoQuote.quote(settings.bucket())
                            + "; put the path in s3_key_prefix");
        }
        if (settings.region().isBlank()) {
            throw block.invalid(
                    SnapshotKeys.S3_REGION, "is required; S3-compatible servers usually accept \"us-east-1\"");
        }
        return settings;
    }

    /** The default scheme is HTTPS. */
    private static String url(FreeFormBlock block, Key<String> key, String defaultValue) throws ConfigException {
        String text = block.get(key).isEmpty() ? defaultValue : block.get(key);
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
