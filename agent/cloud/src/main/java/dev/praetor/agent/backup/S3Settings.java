package dev.praetor.agent.backup;

import dev.praetor.agent.aws.AwsAccess;
import java.nio.file.Path;

/**
 * An {@code aws_storage} block. Empty strings are unset.
 *
 * @param endpoint the URL of an S3-compatible server
 * @param keyPrefix empty, or ending with a slash
 * @param staticName the key of every snapshot, for buckets with versioning; disables retention
 * @param encryption the server-side encryption algorithm: {@code AES256} or {@code aws:kms}
 * @param scratch the directory that holds a snapshot during its upload
 */
public record S3Settings(
        String bucket,
        String region,
        String endpoint,
        boolean pathStyle,
        String keyPrefix,
        String staticName,
        String encryption,
        String kmsKey,
        AwsAccess access,
        Path scratch) {}
