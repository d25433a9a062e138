package dev.praetor.agent.discover;

import dev.praetor.agent.aws.AwsAccess;
import dev.praetor.agent.aws.AwsClients;
import dev.praetor.agent.discover.CloudEnvironment.Call;
import dev.praetor.base.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneOffset;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;

/** Signs EC2 requests with Signature Version 4. */
final class Ec2Signer {

    private final AwsCredentials credentials;
    private final String region;
    private final Clock clock;

    /** Fetches the credentials, which may block. */
    Ec2Signer(AwsAccess access, String region, CloudApi api) throws IOException {
        credentials = AwsClients.resolve(access, region);
        api.secret(credentials.secretAccessKey());
        if (credentials instanceof AwsSessionCredentials session) {
            api.secret(session.sessionToken());
        }
        this.region = region;
        this.clock = api.environment().clock();
    }

    Call sign(Call call) {
        SdkHttpRequest request = SdkHttpRequest.builder()
                .method(SdkHttpMethod.fromValue(call.method()))
                .uri(URI.create(call.url()))
                .headers(call.headers())
                .build();
        SdkHttpRequest signed = AwsV4HttpSigner.create()
                .sign(signing -> signing.identity(credentials)
                        .request(request)
                        .payload(ContentStreamProvider.fromUtf8String(call.body()))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "ec2")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                        .putProperty(
                                HttpSigner.SIGNING_CLOCK,
                                java.time.Clock.fixed(Instant.ofEpochMilli(clock.wallMillis()), ZoneOffset.UTC)))
                .request();
        return new Call(call.method(), call.url(), signed.headers(), call.body(), false, null, "");
    }
}
