package dev.praetor.agent.aws;

import java.io.IOException;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.utils.IoUtils;

/** Builds the parts that all AWS SDK clients need. */
public final class AwsClients {

    private static final String REMEDY = "set access_key_id and secret_access_key, or attach a role";

    static {
        AwsHttp.install();
    }

    private AwsClients() {}

    public static SdkHttpClient http() throws IOException {
        return AwsHttp.create();
    }

    /** Returns a provider that fetches credentials on first use and renews them when they expire. */
    public static AwsCredentialsProvider credentials(AwsAccess access, String region) throws IOException {
        String profile = variable("AWS_PROFILE", "AWS_DEFAULT_PROFILE");
        Sts sts = new Sts(region, access.stsEndpoint(), profile.isEmpty() ? "default" : profile);
        if (!access.webIdentityTokenFile().isEmpty()) {
            if (access.roleArn().isEmpty()) {
                throw new IOException("web_identity_token_file is set without role_arn; set both");
            }
            return sts.assumeWithWebIdentity(access.roleArn(), access.roleSessionName(), access.webIdentityTokenFile());
        }
        // The region of an S3-compatible store may not exist in AWS, so the environment's roles prefer its own.
        String ownRegion = variable("AWS_REGION", "AWS_DEFAULT_REGION");
        AwsCredentialsProvider caller = keyOrConfigured(
                access, ownRegion.isEmpty() ? sts : new Sts(ownRegion, sts.endpoint(), sts.profile()), REMEDY);
        return access.roleArn().isEmpty()
                ? caller
                : sts.assume(Sts.role(access.roleArn(), access.roleSessionName()), caller);
    }

    /** Fetches credentials once, which may block. */
    public static AwsCredentials resolve(AwsAccess access, String region) throws IOException {
        return resolve(credentials(access, region));
    }

    static AwsCredentials resolve(AwsCredentialsProvider provider) throws IOException {
        try {
            return provider.resolveCredentials();
        } catch (SdkException failure) {
            throw new IOException(failure.getMessage(), failure);
        } finally {
            IoUtils.closeIfCloseableV2(provider, null);
        }
    }

    static AwsCredentialsProvider keyOrConfigured(AwsAccess access, Sts sts, String remedy) throws IOException {
        AwsCredentialsProvider key = CredentialSources.key(
                access.accessKeyId(),
                access.secretAccessKey(),
                access.sessionToken(),
                "access_key_id and secret_access_key");
        return key == null ? new ConfiguredCredentials(sts, remedy) : key;
    }

    /** Returns the first of these environment variables that is not empty, or an empty string. */
    static String variable(String... names) {
        return Stream.of(names)
                .map(name -> System.getenv().getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }
}
