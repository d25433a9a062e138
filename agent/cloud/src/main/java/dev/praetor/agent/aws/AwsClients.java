package dev.praetor.agent.aws;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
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

/** Builds the parts that all AWS SDK clients need. */
public final class AwsClients {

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
            return keyOrDefault(access);
        }
        String session = access.roleSessionName().isEmpty() ? "praetor" : access.roleSessionName();
        StsClientBuilder sts = StsClient.builder().httpClient(http()).region(Region.of(region));
        if (!access.stsEndpoint().isEmpty()) {
            sts.endpointOverride(URI.create(access.stsEndpoint()));
        }
        if (access.webIdentityTokenFile().isEmpty()) {
            return StsAssumeRoleCredentialsProvider.builder()
                    .stsClient(sts.credentialsProvider(keyOrDefault(access)).build())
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

    /** Returns an error's message. The default credential chain's message is a page long, so it is replaced. */
    public static String describe(SdkException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.startsWith("Unable to load credentials from any")
                ? "no AWS credentials found; set access_key_id and secret_access_key, or attach a role"
                : message;
    }

    private static AwsCredentialsProvider keyOrDefault(AwsAccess access) {
        if (!access.hasKey()) {
            return DefaultCredentialsProvider.builder().build();
        }
        return StaticCredentialsProvider.create(
                access.sessionToken().isEmpty()
                        ? AwsBasicCredentials.create(access.accessKeyId(), access.secretAccessKey())
                        : AwsSessionCredentials.create(
                                access.accessKeyId(), access.secretAccessKey(), access.sessionToken()));
    }
}
