package dev.praetor.agent.aws;

import java.io.IOException;
import java.nio.file.Path;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;

/**
 * The service that grants roles. Its providers send no request before their first use.
 *
 * @param endpoint empty for the region's
 * @param profile supplies the SDK's other settings, such as the number of retries
 */
record Sts(String region, String endpoint, String profile) {

    static AssumeRoleRequest.Builder role(String arn, String session) {
        return AssumeRoleRequest.builder().roleArn(arn).roleSessionName(sessionName(session));
    }

    AwsCredentialsProvider assume(AssumeRoleRequest.Builder role, AwsCredentialsProvider caller) throws IOException {
        return StsAssumeRoleCredentialsProvider.builder()
                .stsClient(client(caller))
                .refreshRequest(role.build())
                .build();
    }

    AwsCredentialsProvider assumeWithWebIdentity(String arn, String session, String tokenFile) throws IOException {
        return StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(client(AnonymousCredentialsProvider.create()))
                .roleArn(arn)
                .roleSessionName(sessionName(session))
                .webIdentityTokenFile(Path.of(tokenFile))
                .build();
    }

    private static String sessionName(String configured) {
        return configured.isEmpty() ? "praetor" : configured;
    }

    private StsClient client(AwsCredentialsProvider caller) throws IOException {
        StsClientBuilder builder = StsClient.builder()
                .httpClient(AwsHttp.create())
                .region(Region.of(region))
                .credentialsProvider(caller)
                .overrideConfiguration(
                        all -> all.defaultProfileFile(SharedProfiles.load()).defaultProfileName(profile));
        if (!endpoint.isEmpty()) {
            // The SDK rejects these variants together with a custom endpoint.
            builder.endpointOverride(AwsHttp.endpoint(endpoint))
                    .fipsEnabled(false)
                    .dualstackEnabled(false);
        }
        try {
            return builder.build();
        } catch (IllegalArgumentException invalid) {
            // A client also parses the shared files itself, more strictly than SharedProfiles.
            throw new IOException(
                    "cannot assume a role: " + invalid.getMessage() + "; check the files in ~/.aws", invalid);
        }
    }
}
