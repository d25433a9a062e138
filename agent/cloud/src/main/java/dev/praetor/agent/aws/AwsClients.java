package dev.praetor.agent.aws;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;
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
        if (access.roleArn().isEmpty()) {
            return keyOrDefault(access, null);
        }
        String session = access.roleSessionName().isEmpty() ? "praetor" : access.roleSessionName();
        StsClientBuilder sts = StsClient.builder().httpClient(http()).region(Region.of(region));
        if (!access.stsEndpoint().isEmpty()) {
            sts.endpointOverride(URI.create(access.stsEndpoint()));
        }
        if (access.webIdentityTokenFile().isEmpty()) {
            return StsAssumeRoleCredentialsProvider.builder()
                    .stsClient(
                            sts.credentialsProvider(keyOrDefault(access, null)).build())
                    .refreshRequest(AssumeRoleRequest.builder()
                            .roleArn(access.roleArn())
                            .roleSessionName(session)
                            .build())
                    .build();
        }
        return StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(sts.credentialsProvider(AnonymousCredentialsProvider.create())
                        .build())
                .roleArn(access.roleArn())
                .roleSessionName(session)
                .webIdentityTokenFile(Path.of(access.webIdentityTokenFile()))
                .build();
    }

    /** Fetches credentials once, which may block. */
    public static AwsCredentials resolve(AwsAccess access, String region) throws IOException {
        return resolve(credentials(access, region), REMEDY);
    }

    static AwsCredentials resolve(AwsCredentialsProvider provider, String remedy) throws IOException {
        try {
            return provider.resolveCredentials();
        } catch (SdkException failure) {
            throw new IOException(describe(failure, remedy), failure);
        } finally {
            IoUtils.closeIfCloseableV2(provider, null);
        }
    }

    /** Returns an error's message. The default credential chain's message is a page long, so it is replaced. */
    public static String describe(SdkException failure) {
        return describe(failure, REMEDY);
    }

    private static String describe(SdkException failure, String remedy) {
        String message = String.valueOf(failure.getMessage());
        return message.startsWith("Unable to load credentials from any")
                ? "no AWS credentials found; " + remedy
                : message;
    }

    static AwsCredentialsProvider keyOrDefault(AwsAccess access, @Nullable String profile) {
        if (!access.hasKey()) {
            DefaultCredentialsProvider.Builder chain = DefaultCredentialsProvider.builder();
            if (profile != null) {
                chain.profileName(profile).profileFile(SharedProfiles.load());
            }
            return chain.build();
        }
        return StaticCredentialsProvider.create(
                access.sessionToken().isEmpty()
                        ? AwsBasicCredentials.create(access.accessKeyId(), access.secretAccessKey())
                        : AwsSessionCredentials.create(
                                access.accessKeyId(), access.secretAccessKey(), access.sessionToken()));
    }
}
