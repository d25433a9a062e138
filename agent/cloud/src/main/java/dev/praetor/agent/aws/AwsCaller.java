package dev.praetor.agent.aws;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.signer.Aws4Signer;
import software.amazon.awssdk.auth.signer.params.Aws4SignerParams;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpFullRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileProperty;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;

/** Signs the requests that prove an AWS identity to an auth method. Immutable. */
public final class AwsCaller {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final AwsCredentials credentials;
    private final Clock clock;

    /**
     * Fetches the credentials, which may block.
     *
     * @param access a key; if it has none, the SDK's default chain applies
     * @param remedy ends the error if the chain finds no credentials
     */
    public AwsCaller(AwsAccess access, String profile, Clock clock, String remedy) throws IOException {
        this.credentials = AwsClients.resolve(AwsClients.keyOrDefault(access, profile), remedy);
        this.clock = clock;
    }

    /** Returns a profile's region from the shared credentials and config files, or an empty string. */
    public static String profileRegion(String profile) throws IOException {
        try {
            return ProfileFile.defaultProfileFile()
                    .profile(profile)
                    .flatMap(found -> found.property(ProfileProperty.REGION))
                    .orElse("");
        } catch (IllegalArgumentException | UncheckedIOException invalid) {
            throw new IOException("cannot read the AWS credentials or config file: " + invalid.getMessage(), invalid);
        }
    }

    /** Returns the headers of a signed POST request with a form, except {@code Host}. */
    @SuppressWarnings("deprecation") // The newer signer adds a header, so tokens would differ from Consul's.
    public Map<String, List<String>> sign(
            URI url, String service, String region, String form, Map<String, String> extraHeaders) {
        SdkHttpFullRequest.Builder request = SdkHttpFullRequest.builder()
                .method(SdkHttpMethod.POST)
                .uri(url)
                .putHeader("Content-Length", Integer.toString(form.length()))
                .putHeader("Content-Type", "application/x-www-form-urlencoded; charset=utf-8")
                .contentStreamProvider(ContentStreamProvider.fromUtf8String(form));
        extraHeaders.forEach(request::putHeader);
        Aws4SignerParams parameters = Aws4SignerParams.builder()
                .awsCredentials(credentials)
                .signingName(service)
                .signingRegion(Region.of(region))
                .signingClockOverride(clock)
                .build();
        Map<String, List<String>> headers = new TreeMap<>(
                Aws4Signer.create().sign(request.build(), parameters).headers());
        headers.remove("Host");
        return headers;
    }

    /** Returns the ARN of the credentials' owner, from STS. */
    public String arn(URI endpoint, String region) throws IOException {
        try (StsClient sts = StsClient.builder()
                .httpClient(AwsClients.http())
                .region(Region.of(region))
                .endpointOverride(endpoint)
                .credentialsProvider(StaticCredentialsProvider.create(credentials))
                .overrideConfiguration(all -> all.apiCallTimeout(TIMEOUT))
                .build()) {
            return Objects.requireNonNullElse(sts.getCallerIdentity().arn(), "");
        } catch (SdkException failure) {
            throw new IOException(endpoint + " did not return the caller identity: " + failure.getMessage(), failure);
        }
    }
}
