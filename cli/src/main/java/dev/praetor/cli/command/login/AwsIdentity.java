package dev.praetor.cli.command.login;

import dev.praetor.base.go.GoHosts;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/** Calls STS {@code GetCallerIdentity}, with a timeout of 30 seconds. */
final class AwsIdentity {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_RESPONSE_BYTES = 64 * 1024;
    private static final String ARN_TAG = "<Arn>";

    private AwsIdentity() {}

    /** Returns the ARN of the credentials' owner. */
    static String arn(AwsSigner signer, AwsRegion region, SystemCas cas) throws LoginException {
        Map<String, String> headers = signer.headers(
                region.endpoint(), "sts", region.name(), AwsBearerToken.CALLER_IDENTITY_ACTION, Map.of());
        HttpRequest.Builder request = HttpRequest.newBuilder(region.endpoint())
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(AwsBearerToken.CALLER_IDENTITY_ACTION));
        headers.forEach((name, value) -> {
            // HttpClient sets this header itself, to the same value.
            if (!name.equals("Content-Length")) {
                request.header(name, value);
            }
        });
        HttpResponse<InputStream> response;
        String text;
        try {
            // HttpClient resolves the host itself.
            GoHosts.rejectNumber(region.endpoint().getHost());
        } catch (UnknownHostException unknown) {
            throw failure(region, String.valueOf(unknown.getMessage()));
        }
        try (HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .sslContext(TlsContexts.with(null, ServerTrust.of(cas.loadWithJdk())))
                .build()) {
            response = client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                text = new String(body.readNBytes(MAX_RESPONSE_BYTES), StandardCharsets.UTF_8);
            }
        } catch (IOException | TlsException failed) {
            throw failure(region, failed.getClass().getSimpleName() + " " + failed.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw failure(region, "interrupted");
        }
        int start = text.indexOf(ARN_TAG) + ARN_TAG.length();
        int end = text.indexOf("</Arn>", start);
        if (response.statusCode() != 200 || start < ARN_TAG.length() || end < 0) {
            throw failure(region, "status " + response.statusCode() + ", " + text.strip());
        }
        return text.substring(start, end);
    }

    private static LoginException failure(AwsRegion region, String cause) {
        return new LoginException("Error with aws-iam auth method: " + region.endpoint()
                + " did not return the caller identity: " + cause);
    }
}
