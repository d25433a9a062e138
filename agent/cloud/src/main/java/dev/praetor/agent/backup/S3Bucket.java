package dev.praetor.agent.backup;

import dev.praetor.agent.aws.AwsClients;
import dev.praetor.agent.aws.AwsHttp;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** The S3 requests for snapshots. Blocking and thread-safe. */
final class S3Bucket {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Sockets have no write timeout, so an upload that is slower than this on average is aborted. */
    private static final long MIN_BYTES_PER_SECOND = 100_000;

    private final S3Settings settings;
    private final S3Client client;

    S3Bucket(S3Settings settings) throws IOException {
        this.settings = settings;
        // Many S3-compatible servers reject the optional checksums and the chunked encoding that carries them.
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(AwsClients.http())
                .region(Region.of(settings.region()))
                .credentialsProvider(AwsClients.credentials(settings.access(), settings.region()))
                .forcePathStyle(settings.pathStyle())
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .overrideConfiguration(all -> all.apiCallTimeout(TIMEOUT));
        if (!settings.endpoint().isEmpty()) {
            builder.endpointOverride(AwsHttp.endpoint(settings.endpoint()));
        }
        client = builder.build();
    }

    /** Sends {@code Content-MD5}, which buckets with Object Lock require. */
    void put(String key, FileChannel file) throws IOException {
        long size = file.size();
        byte[] md5 = Md5Utils.computeMD5Hash(fromStart(file));
        PutObjectRequest request = PutObjectRequest.builder()
                .bucket(settings.bucket())
                .key(key)
                .contentMD5(Base64.getEncoder().encodeToString(md5))
                .serverSideEncryption(settings.encryption().isEmpty() ? null : settings.encryption())
                .ssekmsKeyId(settings.kmsKey().isEmpty() ? null : settings.kmsKey())
                .overrideConfiguration(
                        upload -> upload.apiCallTimeout(TIMEOUT.plusSeconds(size / MIN_BYTES_PER_SECOND)))
                .build();
        try {
            PutObjectResponse response = client.putObject(
                    request, RequestBody.fromContentProvider(() -> fromStart(file), size, "application/octet-stream"));
            verify(key, response, HexFormat.of().formatHex(md5));
        } catch (SdkException failure) {
            throw failed("PutObject", failure);
        }
    }

    /**
     * Detects damage on a server that ignores {@code Content-MD5}. The ETag of an encrypted object or in a directory
     * bucket need not be a digest. Some servers encrypt without saying so, so only the content proves damage.
     */
    private void verify(String key, PutObjectResponse response, String md5) throws IOException {
        String etag = String.valueOf(response.eTag()).replace("\"", "");
        String encryption = Objects.requireNonNullElse(response.serverSideEncryptionAsString(), settings.encryption());
        boolean isDigest = etag.matches("\\p{XDigit}{32}")
                && encryption.isEmpty()
                && !settings.bucket().endsWith("--x-s3");
        if (!isDigest || etag.equalsIgnoreCase(md5)) {
            return;
        }
        String mismatch = "PutObject returned the ETag " + etag + ", but the snapshot's MD5 digest is " + md5;
        try (InputStream stored =
                client.getObject(get -> get.bucket(settings.bucket()).key(key))) {
            if (!HexFormat.of().formatHex(Md5Utils.computeMD5Hash(stored)).equals(md5)) {
                throw new IOException(mismatch + ", and the stored object differs");
            }
        } catch (SdkException failure) {
            throw failed(mismatch + "; cannot verify the stored object: GetObject", failure);
        }
    }

    /** The SDK reads the file once per attempt and may close each stream. */
    private static InputStream fromStart(FileChannel file) {
        try {
            return new FilterInputStream(Channels.newInputStream(file.position(0))) {
                @Override
                public void close() {}
            };
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Lists the keys with a prefix, across all result pages. */
    List<String> keys(String prefix) throws IOException {
        try {
            return client
                    .listObjectsV2Paginator(
                            list -> list.bucket(settings.bucket()).prefix(prefix))
                    .contents()
                    .stream()
                    .map(S3Object::key)
                    .toList();
        } catch (SdkException failure) {
            throw failed("ListObjectsV2", failure);
        }
    }

    void delete(String key) throws IOException {
        try {
            client.deleteObject(delete -> delete.bucket(settings.bucket()).key(key));
        } catch (SdkException failure) {
            throw failed("DeleteObject", failure);
        }
    }

    private static IOException failed(String operation, SdkException failure) {
        if (failure instanceof AwsServiceException rejected) {
            // Some servers quote the request, including its session token, in the error's message.
            AwsErrorDetails details = rejected.awsErrorDetails();
            String code = details == null || details.errorCode() == null ? "" : " " + details.errorCode();
            return new IOException(operation + " returned " + rejected.statusCode() + code);
        }
        return new IOException(operation + ": " + failure.getMessage(), failure);
    }
}
