package dev.praetor.agent.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.AclKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Agent tokens (semantics.md 11.6), with files in the format of Consul 1.21.4. */
class AgentTokensTest {

    @TempDir
    Path directory;

    private AgentTokens loadTokens(boolean persistence) {
        AgentTokens tokens = new AgentTokens(directory);
        tokens.load(acl(persistence, "standard").with(AclKeys.RECOVERY_TOKEN, "rescue"));
        return tokens;
    }

    private Path file() {
        return directory.resolve("acl-tokens.json");
    }

    @Test
    void unsetTokensFallBackToTheDefaultToken() throws IOException {
        AgentTokens tokens = loadTokens(false);
        assertThat(tokens.ofAgent()).isEqualTo("standard");
        assertThat(tokens.ofDns()).isEqualTo("standard");
        assertThat(tokens.ofRegistrations()).isEqualTo("standard");
        assertThat(tokens.ofReplication()).isEmpty();

        tokens.set(AgentToken.AGENT, "own");
        tokens.set(AgentToken.REGISTRATION, "files");
        assertThat(tokens.ofAgent()).isEqualTo("own");
        assertThat(tokens.ofRegistrations()).isEqualTo("files");
        assertThat(tokens.ofRequests()).isEqualTo("standard");
    }

    @Test
    void enrolledTokenAppliesOnlyToTheDnsPort() throws IOException {
        AgentTokens tokens = loadTokens(false);
        tokens.setEnrolled("enrolled");
        assertThat(tokens.ofDns()).isEqualTo("standard");
        tokens.useEnrolledForDns(true);
        assertThat(tokens.ofDns()).isEqualTo("enrolled");
        assertThat(tokens.ofGrpcDns()).isEqualTo("standard");
        tokens.set(AgentToken.DNS, "names");
        assertThat(tokens.ofDns()).isEqualTo("names");
    }

    @Test
    void recoveryTokenMustMatchExactly() throws IOException {
        AgentTokens tokens = loadTokens(false);
        assertThat(tokens.isRecovery("rescue")).isTrue();
        assertThat(tokens.isRecovery("rescuE")).isFalse();
        assertThat(tokens.isRecovery("rescue ")).isFalse();
        tokens.set(AgentToken.RECOVERY, "");
        assertThat(tokens.isRecovery("")).isFalse();
    }

    @Test
    void persistsTokensPrivatelyAndPrefersThemToConfiguredTokens() throws IOException {
        AgentTokens tokens = loadTokens(true);
        tokens.set(AgentToken.DNS, "names");
        tokens.set(AgentToken.DEFAULT, "set");
        assertThat(file()).hasContent("{\"default\":\"set\",\"dns\":\"names\"}");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");

        AgentTokens restarted = loadTokens(true);
        assertThat(restarted.ofRequests()).isEqualTo("set");
        assertThat(restarted.ofDns()).isEqualTo("names");
        assertThat(restarted.isRecovery("rescue")).isTrue();

        restarted.set(AgentToken.DEFAULT, "");
        assertThat(file()).hasContent("{\"dns\":\"names\"}");
        assertThat(restarted.ofRequests()).isEmpty();
        restarted.load(acl(true, "standard"));
        assertThat(restarted.ofRequests()).isEqualTo("standard");
    }

    @Test
    void reloadReplacesAnUnsavedTokenOnlyIfTheConfiguredOneChanges() throws IOException {
        AgentTokens tokens = loadTokens(false);
        tokens.set(AgentToken.DEFAULT, "set");
        tokens.load(acl(false, "standard"));
        assertThat(tokens.ofRequests()).isEqualTo("set");
        tokens.load(acl(false, "changed"));
        assertThat(tokens.ofRequests()).isEqualTo("changed");
        assertThat(file()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"default\": \"s", "[]", "{\"default\": 5}", "\u0000\u0001"})
    void corruptTokenFileDoesNotPreventStartup(String content) throws IOException {
        Files.writeString(file(), content);
        AgentTokens tokens = loadTokens(true);
        assertThat(tokens.ofRequests()).isEqualTo("standard");
        tokens.set(AgentToken.AGENT, "own");
        assertThat(file()).hasContent("{\"agent\":\"own\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"agent_master": "old"}|old
        {"agent_master": "old", "agent_recovery": "new"}|new
        {"Agent_Recovery": "new", "unknown": {"a": 1}}|new
        """)
    void readsTheRecoveryTokenOfOlderVersionsToo(String content, String recovery) throws IOException {
        Files.writeString(file(), content);
        assertThat(loadTokens(true).isRecovery(recovery)).isTrue();
    }

    @Test
    void usesATokenEvenIfPersistingItFails() throws IOException {
        Files.createDirectories(file().resolve("not-empty"));
        AgentTokens tokens = loadTokens(true);
        assertThatThrownBy(() -> tokens.set(AgentToken.DEFAULT, "set")).isInstanceOf(IOException.class);
        assertThat(tokens.ofRequests()).isEqualTo("set");
        assertThat(directory).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void notifiesWhenARegistrationTokenChanges() throws IOException {
        AtomicInteger notified = new AtomicInteger();
        AgentTokens tokens = loadTokens(false);
        tokens.onChange(notified::incrementAndGet);
        tokens.set(AgentToken.DNS, "names");
        tokens.set(AgentToken.DEFAULT, "standard");
        assertThat(notified).hasValue(0);
        tokens.set(AgentToken.AGENT, "own");
        assertThat(notified).hasValue(1);
        tokens.load(acl(false, "standard"));
        assertThat(notified).hasValue(1);
        tokens.load(acl(false, "changed"));
        assertThat(notified).hasValue(2);
    }

    @ParameterizedTest
    @CsvSource({
        "default,DEFAULT",
        "acl_token,DEFAULT",
        "agent,AGENT",
        "acl_agent_token,AGENT",
        "agent_recovery,RECOVERY",
        "agent_master,RECOVERY",
        "acl_agent_master_token,RECOVERY",
        "replication,REPLICATION",
        "acl_replication_token,REPLICATION",
        "config_file_service_registration,REGISTRATION",
        "dns,DNS",
        "dns_token,DNS",
        "recovery,",
        "master,",
        "Default,"
    })
    void recognizesApiTokenNames(String name, AgentToken token) {
        assertThat(AgentToken.of(name)).isEqualTo(token);
    }

    private static Settings acl(boolean persistence, String defaultToken) {
        return Settings.DEFAULTS
                .with(AclKeys.ENABLE_TOKEN_PERSISTENCE, persistence)
                .with(AclKeys.DEFAULT_TOKEN, defaultToken);
    }
}
