package dev.praetor.agent.discover;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.agent.discover.CloudEnvironment.Call;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.pki.PemBlock;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Gets an access token from Google's Application Default Credentials: a credentials file, or else the metadata server.
 */
record GoogleCredentials(CloudApi api) {

    private static final String TOKEN_URL = "https://oauth2.googleapis.com/token";
    private static final String SCOPE = "https://www.googleapis.com/auth/compute.readonly";
    private static final Duration ASSERTION_TTL = Duration.ofHours(1);

    /** Google rejects an assertion that was issued in its future. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

    /** Returns the project of the instance that this agent runs on. */
    String instanceProject() throws IOException {
        try {
            return api.send(metadata("project/project-id")).text().strip();
        } catch (IOException failure) {
            throw new IOException(
                    "project_name is not set, and the metadata server failed: " + failure.getMessage(), failure);
        }
    }

    /** Searches the usual places for credentials if no file is configured. */
    String accessToken(String configuredFile) throws IOException {
        String name = configuredFile.isEmpty()
                ? api.environment().variable("GOOGLE_APPLICATION_CREDENTIALS")
                : configuredFile;
        Path file = name.isEmpty()
                ? api.environment().homeFile(".config/gcloud/application_default_credentials.json")
                : Path.of(name);
        if (file == null) {
            return api.accessToken(metadata("instance/service-accounts/default/token"));
        }
        byte[] content = CloudApi.readFile(file);
        Call request;
        try {
            request = tokenRequest(JsonNode.parse(content));
        } catch (IOException invalid) {
            throw new IOException(file + ": " + invalid.getMessage(), invalid);
        }
        return api.accessToken(request);
    }

    private Call metadata(String path) {
        String host = api.environment().variable("GCE_METADATA_HOST");
        String url = "http://" + (host.isEmpty() ? "metadata.google.internal" : host) + "/computeMetadata/v1/" + path;
        return Call.metadata("GET", url, "Metadata-Flavor", "Google");
    }

    private Call tokenRequest(JsonNode file) throws IOException {
        String url = file.text("token_uri").isEmpty() ? TOKEN_URL : file.text("token_uri");
        return switch (file.text("type")) {
            case "service_account" ->
                Call.postForm(
                        url,
                        Map.of(
                                "grant_type",
                                "urn:ietf:params:oauth:grant-type:jwt-bearer",
                                "assertion",
                                api.secret(assertion(file, url))));
            case "authorized_user" ->
                Call.postForm(
                        url,
                        Map.of(
                                "grant_type", "refresh_token",
                                "client_id", file.text("client_id"),
                                "client_secret", api.secret(file.text("client_secret")),
                                "refresh_token", api.secret(file.text("refresh_token"))));
            default ->
                throw new IOException("credentials of type " + GoQuote.quote(file.text("type"))
                        + " are not supported; use service_account or authorized_user");
        };
    }

    /** Builds the signed JWT that a service account exchanges for a token. */
    private String assertion(JsonNode account, String audience) throws IOException {
        Instant issued =
                Instant.ofEpochMilli(api.environment().clock().wallMillis()).minus(CLOCK_SKEW);
        String content = segment(Map.of("alg", "RS256", "typ", "JWT", "kid", account.text("private_key_id"))) + "."
                + segment(Map.of(
                        "iss", account.text("client_email"),
                        "scope", SCOPE,
                        "aud", audience,
                        "iat", issued.getEpochSecond(),
                        "exp", issued.plus(ASSERTION_TTL).getEpochSecond()));
        List<PemBlock> blocks = PemBlock.all(account.text("private_key").getBytes(UTF_8));
        if (blocks.isEmpty()) {
            throw new IOException("private_key is not in PEM format");
        }
        try {
            Signature signer = Signature.getInstance("SHA256withRSA");
            signer.initSign(KeyFactory.getInstance("RSA")
                    .generatePrivate(new PKCS8EncodedKeySpec(blocks.getFirst().bytes())));
            signer.update(content.getBytes(UTF_8));
            return content + "." + base64(signer.sign());
        } catch (GeneralSecurityException unusable) {
            throw new IOException("private_key is not an RSA key in PKCS #8 format", unusable);
        }
    }

    private static String segment(Map<String, ?> fields) {
        return base64(JsonWriter.encode(fields, Codecs.ANY));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
