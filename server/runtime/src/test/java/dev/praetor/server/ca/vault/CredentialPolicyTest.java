package dev.praetor.server.ca.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConfigurationBuilder;
import dev.praetor.server.ca.CaClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialPolicyTest {

    private static final String VAULT = "https://vault.test";
    private static final String OTHER = "https://other.test";
    private static final String BAD_FILE = "is not a file in an allowed directory";
    private static final String BAD_RECIPIENT = "may not be used with";

    @Test
    void filesMustStayInsideAnAllowedDirectory(@TempDir Path root) throws IOException {
        Path allowed = Files.createDirectory(root.resolve("vault"));
        Path secret = Files.createFile(root.resolve("vault-other"));
        Path token = Files.createFile(allowed.resolve("token"));
        CredentialPolicy policy = policy(Map.of("Address", VAULT + "/"), allowed.toString());
        policy.check(
                config(
                        VAULT,
                        jwt(Files.createSymbolicLink(allowed.resolve("in"), token)
                                .toString())),
                null);

        for (Path path : List.of(
                secret,
                allowed,
                allowed.resolve("../vault-other"),
                allowed.resolve("missing"),
                Files.createSymbolicLink(allowed.resolve("out"), secret),
                Files.createSymbolicLink(root.resolve("back"), token))) {
            String file = path.toString();
            for (Map<String, Object> settings : List.<Map<String, Object>>of(
                    jwt(file),
                    auth("kubernetes", Map.of("token_path", file)),
                    auth("approle", Map.of("role_id_file_path", file)),
                    auth("approle", Map.of("role_id_file_path", token.toString(), "secret_id_file_path", file)),
                    auth("aws", Map.of("filename", file)),
                    auth("aws", Map.of("web_identity_token_file", file, "role_arn", "r")),
                    auth("aws", Map.of("filename", file, "access_key", " ", "secret_key", " ")),
                    Map.of("certfile", file),
                    Map.of("KeyFile", file))) {
                assertThatThrownBy(() -> policy.check(config(VAULT, settings), null))
                        .hasMessageContaining(BAD_FILE);
            }
        }
        // A caller can store any address together with a token of its own.
        assertThatThrownBy(
                        () -> policy.check(config(OTHER, jwt(token.toString())), config(OTHER, Map.of("Token", "t"))))
                .hasMessageContaining(BAD_RECIPIENT);
    }

    @Test
    void configuredFilesKeepTheirPurposeAndRecipient() {
        CredentialPolicy policy = policy(Map.of("Address", VAULT, "KeyFile", "key.pem"));
        policy.check(config(VAULT, Map.of("KeyFile", "key.pem")), null);

        assertThatThrownBy(() -> policy.check(config(VAULT, jwt("key.pem")), null))
                .hasMessageContaining(BAD_FILE);
        for (CAConfiguration config : List.of(
                config(OTHER, Map.of("KeyFile", "key.pem")),
                config(VAULT, Map.of("KeyFile", "key.pem", "TLSSkipVerify", true)))) {
            assertThatThrownBy(() -> policy.check(config, null)).hasMessageContaining(BAD_RECIPIENT);
        }
    }

    @Test
    void serverWithoutAnAddressSendsItsFilesToNoVault(@TempDir Path allowed) throws IOException {
        String token = Files.createFile(allowed.resolve("token")).toString();
        CAConfiguration config = config(VAULT, auth("kubernetes", Map.of("token_path", token)));
        assertThatThrownBy(() -> policy(Map.of(), allowed.toString()).check(config, null))
                .hasMessageContaining(BAD_RECIPIENT);
        assertThatThrownBy(() -> policy(Map.of()).check(config, null)).hasMessageContaining(BAD_FILE);
        // A rebuilt cluster must sign again without further steps.
        assertThat(policy(Map.of(), allowed.toString()).admitRestored(config, null))
                .isEqualTo(config);
    }

    @Test
    void storedFileWorksOnlyWithItsAddress() {
        Map<String, Object> login = jwt("stored.jwt");
        CAConfiguration stored = config(VAULT, login);
        policy(Map.of()).check(stored, stored);
        assertThatThrownBy(() -> policy(Map.of()).check(config(OTHER, login), stored))
                .hasMessageContaining(BAD_RECIPIENT);
    }

    @Test
    void clientCertificateOfTheEnvironmentStaysWithItsAddress() {
        CredentialPolicy policy = new CredentialPolicy(
                CaClient.settings(Map.of()).connect(), Map.of("VAULT_ADDR", VAULT, "VAULT_CLIENT_CERT", "cert.pem"));
        policy.check(config("", Map.of()), null);
        assertThatThrownBy(() -> policy.check(config(OTHER, Map.of()), null)).hasMessageContaining(BAD_RECIPIENT);
    }

    @Test
    void awsIdentityGoesOnlyToTheNamedVault() {
        Map<String, Object> login = auth("aws", Map.of("role", "any", "header_value", "any"));
        CredentialPolicy policy = policy(Map.of("Address", VAULT));
        policy.check(config(VAULT, login), null);
        policy.check(config(OTHER, login), config(OTHER, login));
        assertThatThrownBy(() -> policy(Map.of()).check(config(OTHER, login), null))
                .hasMessageContaining(BAD_RECIPIENT);

        Map<String, Object> ownKey = auth("aws", Map.of("access_key", "a", "secret_key", "s", "role_arn", "r"));
        policy.check(config(OTHER, ownKey), null);
        policy.check(config(OTHER, auth("aws", Map.of("pkcs7", "finished", "filename", "unread"))), null);
        assertThatThrownBy(() -> policy.check(config(OTHER, login), config(OTHER, ownKey)))
                .hasMessageStartingWith("the server's AWS identity " + BAD_RECIPIENT);
        assertThatThrownBy(() -> policy.checkBeforeUse(policy.admitRestored(config(OTHER, login), null)))
                .hasMessageContaining(BAD_RECIPIENT);
    }

    @Test
    void callerCannotRedirectAwsCredentials(@TempDir Path allowed) throws IOException {
        String token = Files.createFile(allowed.resolve("token")).toString();
        CredentialPolicy open = policy(Map.of("Address", VAULT), allowed.toString());
        open.check(config(VAULT, auth("aws", Map.of("web_identity_token_file", token, "role_arn", "r"))), null);
        open.check(config(VAULT, auth("aws", Map.of("filename", token, "profile", "p"))), null);

        for (Map<String, String> params : List.of(
                Map.of("sts_endpoint", OTHER),
                Map.of("role_arn", "r"),
                Map.of("profile", "p"),
                Map.of("filename", token, "role_arn", "r"),
                Map.of("web_identity_token_file", token, "sts_endpoint", OTHER))) {
            CAConfiguration config = config(VAULT, auth("aws", params));
            Map<String, String> withKey = new HashMap<>(params);
            withKey.putAll(Map.of("access_key", "a", "secret_key", "s"));
            Map<String, Object> own = new HashMap<>(auth("aws", params));
            own.put("Address", VAULT);

            policy(own).check(config, null);
            open.check(config, config);
            // A caller can store any parameters together with a key of its own.
            assertThatThrownBy(() -> open.check(config, config(VAULT, auth("aws", withKey))))
                    .hasMessageContaining("may not be chosen through the API");
            assertThatThrownBy(() -> open.check(config(OTHER, auth("aws", params)), config))
                    .hasMessageContaining(BAD_RECIPIENT);
        }
    }

    private static CredentialPolicy policy(Map<String, Object> own, String... directories) {
        return new CredentialPolicy(CaClient.settings(own, directories).connect(), Map.of());
    }

    private static Map<String, Object> jwt(String file) {
        return auth("jwt", Map.of("path", file));
    }

    private static Map<String, Object> auth(String type, Map<String, String> params) {
        return Map.of("auth_method", Map.of("type", type, "params", params));
    }

    private static CAConfiguration config(String address, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("Address", address);
        return new CAConfigurationBuilder()
                .provider("vault")
                .config(new HashMap<>(all))
                .build();
    }
}
