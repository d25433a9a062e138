package dev.praetor.cli.command.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class KvMirrorTest {

    private static DevAgent agent;

    private final String name = UUID.randomUUID().toString();

    @TempDir
    private Path root;

    private MirrorFixture mirror;

    @BeforeAll
    static void startAgent() {
        agent = DevAgent.start("""
            acl { enabled = true, default_policy = "deny", tokens { initial_management = "root", default = "root" } }
            """);
        await().until(() -> agent.put("/v1/kv/ready", "").strip().equals("true"));
    }

    @AfterAll
    static void stopAgent() {
        agent.close();
    }

    @BeforeEach
    void storeFirstVersion() {
        mirror = new MirrorFixture(root, name);
        put("conf", "one");
    }

    @AfterEach
    void stopMirrors() {
        mirror.close();
    }

    @Test
    void followsChangesAndReportsEach() throws IOException {
        Path other = Files.writeString(Files.createDirectory(mirror.directory()).resolve("version-1"), "mine");
        Run run = follow();
        awaitReport("applied");
        assertThat(mirror.takeCalls()).containsExactly("check one", "reload one");

        put("conf?flags=1", "one");
        awaitReport("applied");
        assertThat(mirror.takeCalls()).isEmpty();

        put("conf", "invalid");
        assertThat(awaitReport("rejected")).contains("\"-check failed with exit code 3\"");
        put("conf?flags=1", "invalid");
        awaitReport("rejected");
        assertThat(mirror.takeCalls()).containsOnly("check invalid");
        assertThat(run.out()).contains("check invalid");

        put("conf", "fatal");
        assertThat(awaitReport("rejected")).contains("\"-reload (cd) failed with exit code 1\"");
        put("conf?flags=1", "fatal");
        awaitReport("rejected");
        assertThat(mirror.takeCalls().stream().dropWhile("check invalid"::equals))
                .containsExactly("check fatal", "reload fatal", "reload one");

        put("conf", "two");
        awaitReport("applied");
        assertThat(mirror.takeCalls()).containsExactly("check two", "reload two");
        await().untilAsserted(() -> assertThat(mirror.versions()).hasSize(1));
        assertThat(other).hasContent("mine");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -check  | error conf:2                            | ' at conf:2'
        -reload | error conf:2                            | ' at conf:2'
        -check  | error secret:1;secret;error conf        | ' at conf'
        -check  | error conf:5432                         | ' at conf'
        -check  | error conf:2 secret;error ../conf:1     | ''
        """)
    void reportsTheFileAndLineOfAnErrorButNoValue(String flag, String notes, String location) {
        put("conf", "secret\n5432");
        follow("-check=", flag + "=echo '" + notes + "' | tr ';' '\\n' >>\"$PRAETOR_NOTES\"; exit 1");

        String reason = flag + " (echo) failed with exit code 1" + location;
        assertThat(awaitReport("rejected")).contains("\"" + reason + "\"");
    }

    @Test
    void reportsADeletedKeyThatTheProgramDidNotRead() {
        put("gone", "x");
        follow("-check=printf 'unread %s\\n' gone never ../lock /etc/passwd >>\"$PRAETOR_NOTES\"");
        awaitReport("applied");

        agent.delete("/v1/kv/" + name + "/gone");
        assertThat(awaitReport("applied")).contains("\"not read: " + name + "/gone\"");
    }

    @Test
    void reportsTheChangedKeysThatTheProgramDidNotRead() {
        put("same", "x");
        follow("-check=printf 'unread %s\\n' same 'new file' secret >>\"$PRAETOR_NOTES\"");
        assertThat(awaitReport("applied")).doesNotContain("not read");

        put("new%20file", "secret");
        assertThat(awaitReport("applied")).contains("\"not read: " + name + "/new file\"");
        put("conf", "two");
        assertThat(awaitReport("applied")).doesNotContain("not read");
        put("same", "y");
        assertThat(awaitReport("applied")).contains("\"not read: " + name + "/same\"");
        await().untilAsserted(() ->
                assertThat(mirror.directory().resolve(".praetor")).isDirectoryNotContaining("glob:**.notes"));
    }

    @Test
    void restartRunsCommandsOnlyIfTheFilesDiffer() throws IOException {
        put("sub/$(exit%209)", "`exit 9`");
        once(0);
        assertThat(mirror.file("sub/$(exit 9)")).hasContent("`exit 9`");
        mirror.takeCalls();
        once(0);
        assertThat(mirror.takeCalls()).isEmpty();

        Files.writeString(mirror.file("conf"), "edited");
        once(0);
        assertThat(mirror.takeCalls()).containsExactly("check one", "reload one");

        agent.delete("/v1/kv/" + name + "/sub?recurse");
        once(0);
        assertThat(mirror.file("sub")).doesNotExist();
    }

    @Test
    void keepsTheFirstVersionAndReloadsOnceTheProgramRuns() throws IOException {
        Path down = Files.createFile(root.resolve("down"));
        assertThat(once(0)).contains("are in place, but -reload");
        assertThat(mirror.file("conf")).hasContent("one");
        follow();
        awaitReport("rejected");
        Files.delete(down);
        awaitReport("applied");
        assertThat(mirror.takeCalls()).containsOnlyOnce("check one");
    }

    @Test
    void reloadsAVersionThatABootScriptWrote() throws IOException {
        once(0, "-reload=");
        assertThat(mirror.takeCalls()).containsExactly("check one");
        once(0);
        assertThat(mirror.takeCalls()).containsExactly("reload one");
    }

    @Test
    void repeatsAFailedCheck() throws IOException {
        Path needed = root.resolve("certificate");
        follow("-check=test -e '" + needed + "'");
        awaitReport("rejected");
        Files.createFile(needed);
        awaitReport("applied");
        assertThat(mirror.takeCalls()).containsExactly("reload one");
    }

    @Test
    void stoppedProgramGetsCheckedFiles() throws IOException {
        once(0);
        Path stopped = Files.createFile(root.resolve("stopped"));
        put("conf", "two");
        follow();
        assertThat(awaitReport("restart-needed")).contains("the program is not running");
        put("conf", "invalid");
        awaitReport("rejected");
        assertThat(mirror.file("conf")).hasContent("two");
        put("conf", "three");
        awaitReport("restart-needed");
        mirror.takeCalls();
        Files.delete(stopped);
        awaitReport("applied");
        assertThat(mirror.takeCalls()).containsExactly("reload three");
    }

    @Test
    void bootScriptSkipsAVersionThatTheProgramRefused() {
        once(0);
        put("conf", "fatal");
        once(1);
        assertThat(once(1, "-reload=")).contains("-reload (cd) failed");
        once(1, "-reload=exit 199");
        assertThat(mirror.file("conf")).hasContent("one");

        once(0, "-reload=true");
        once(0, "-reload=");
        assertThat(mirror.file("conf")).hasContent("fatal");
    }

    @Test
    void onceRetriesARefusedVersionEvenIfTheGoodOneCannotStart() throws IOException {
        once(0);
        put("conf", "fatal");
        once(1);
        Files.createFile(root.resolve("stopped"));
        follow();
        awaitReport("rejected");
        mirror.close();

        once(0, "-reload=grep -q fatal '" + mirror.file("conf") + "'");
        assertThat(mirror.file("conf")).hasContent("fatal");
    }

    @ParameterizedTest
    @CsvSource({"-reload=, false", "-reload=, true", "-reload=exit 199, false"})
    void returnsToTheLastVersionThatRan(String skipReload, boolean fromOlderRelease) throws IOException {
        once(0);
        if (fromOlderRelease) {
            Files.delete(mirror.directory().resolve(".praetor/loaded"));
        }
        for (String value : List.of("two", "fatal")) {
            put("conf", value);
            once(0, skipReload);
            assertThat(mirror.file("conf")).hasContent(value);
        }
        once(1);
        assertThat(mirror.file("conf")).hasContent("one");
        assertThat(mirror.takeCalls()).endsWith("reload one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mirror", "mirror/.praetor", "mirror/current", "mirror/current/conf"})
    void writesMissingFilesAgain(String path) throws IOException {
        follow();
        awaitReport("applied");
        Files.move(root.resolve(path), root.resolve("trash"));
        put("conf?flags=1", "one");
        awaitReport("applied");
        assertThat(mirror.file("conf")).hasContent("one");
        assertThat(once(1)).contains("another mirror is using the directory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm", "echo edited >"})
    void doesNotRepairWhatItsCheckChanged(String command) throws IOException {
        put("template", "x");
        follow("-check=" + command + " \"$PRAETOR_STAGED/template\"");
        awaitReport("applied");
        put("conf?flags=1", "one");
        awaitReport("applied");
        assertThat(mirror.takeCalls()).containsExactly("reload one");
    }

    @Test
    void rereadsItsTokenFileAndWithdrawsItsReportAtExit() throws IOException {
        Path token = Files.writeString(root.resolve("token"), "revoked");
        Run run = follow("-token-file=" + token);
        await().until(() -> run.error().contains("ACL not found"));
        Files.writeString(token, "\ufeffroot\r\n");
        awaitReport("applied");
        Files.delete(token);
        mirror.close();
        assertThat(agent.get("/v1/praetor/config-reports?prefix=" + name + "/")).isEqualToIgnoringWhitespace("[]");
    }

    @Test
    void reportsForAnInstanceThatRegistersLater() {
        Run run = mirror.start(agent.address(), "-service-id=" + name);
        await().until(() -> run.error().contains("the instance is not registered yet"));
        register();
        awaitReport("applied");
    }

    @ParameterizedTest
    @CsvSource({
        "../../../escaped, a segment starts with a dot",
        "/absolute, it has an empty segment",
        "conf/below, other keys need a directory of that name",
        "folder/, it ends with a slash and has a value"
    })
    void keepsTheFilesIfAKeyCannotBeAFile(String key, String cause) throws IOException {
        once(0);
        put("conf", "two");
        agent.put("/v1/txn", """
            [{"KV": {"Verb": "set", "Key": "%s/%s", "Value": "eA=="}}]
            """.formatted(name, key));
        assertThat(once(1)).contains("Key \"" + name, cause);
        assertUnchanged();
        assertThat(root.resolve("escaped")).doesNotExist();
    }

    @Test
    void keepsTheFilesIfThePrefixHasNoKeys() throws IOException {
        once(0);
        agent.delete("/v1/kv/" + name + "/conf");
        assertThat(once(1)).contains("there are no keys under \"" + name + "/\"");
        put("", "");
        assertThat(once(1)).contains("there are no keys");
        assertUnchanged();
    }

    @Test
    void keepsTheFilesIfTheTokenLosesAccess() throws IOException {
        put("hidden", "x");
        once(0);
        String secret = UUID.randomUUID().toString();
        String rules = "key \"" + name + "/conf\" { policy = \"read\" }";
        Run.of(agent.address(), "acl", "policy", "create", "-name=" + name, "-rules=" + rules);
        Run.of(
                agent.address(),
                "acl",
                "token",
                "create",
                "-policy-name=" + name,
                "-accessor=" + name,
                "-secret=" + secret);
        assertThat(once(1, "-token=" + secret)).contains("ACLs hide keys");
        assertThat(once(1, "-token=anonymous")).contains("ACLs hide keys");
        agent.delete("/v1/acl/token/" + name);
        assertThat(once(1, "-token=" + secret)).contains("Cannot read the keys", "ACL not found");
        assertUnchanged();
    }

    @Test
    void rejectsAVersionWhoseCheckHangs() throws IOException {
        once(0);
        put("conf", "two");
        assertThat(once(1, "-check=sleep 600", "-timeout=100ms")).contains("-check (sleep) timed out after 100ms");
        assertUnchanged();
    }

    @Test
    void filesArePrivateUnlessPermsSaysOtherwise() throws IOException {
        put("sub/key", "x");
        once(0);
        assertThat(modes()).isEqualTo("rwx------ rwx------ rwx------ rw-------");
        once(0, "-perms=0460");
        assertThat(modes()).isEqualTo("rwxr-xr-x rwxr-x--- rwxr-x--- r--rw----");
    }

    @Test
    void rejectsADirectoryThatIsInUse() throws IOException {
        Path current =
                Files.writeString(Files.createDirectory(mirror.directory()).resolve("current"), "mine");
        assertThat(once(1)).contains("\"current\" exists and is not a mirror's link");
        assertThat(current).hasContent("mine");
        Files.delete(current);
        follow();
        awaitReport("applied");
        assertThat(once(1)).contains("another mirror is using the directory");
    }

    @Test
    void anInstanceOfOneAgentNeedsOneAddress() {
        assertThat(once(1, "-service-id=web", "-http-addr=" + agent.address() + "," + agent.address()))
                .contains("2 addresses were given", "-node");
        assertThat(mirror.directory()).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "-perms=0680, invalid -perms \"0680\"",
        "-perms=4755, invalid -perms",
        "-timeout=0s, -timeout must be positive",
        "-node=n1, -node requires -service-id",
        "extra, got 3 arguments"
    })
    void rejectsInvalidArguments(String argument, String message) {
        assertThat(once(1, argument)).contains(message);
        assertThat(mirror.directory()).doesNotExist();
    }

    private String modes() throws IOException {
        return String.join(" ", mode(".."), mode("."), mode("sub"), mode("sub/key"));
    }

    private String mode(String file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(mirror.file(file)));
    }

    private void assertUnchanged() throws IOException {
        assertThat(mirror.file("conf")).hasContent("one");
        assertThat(mirror.takeCalls()).containsExactly("check one", "reload one");
        assertThat(mirror.versions()).hasSize(1);
    }

    private String once(int code, String... flags) {
        return mirror.once(code, agent.address(), flags);
    }

    private Run follow(String... flags) {
        register();
        return mirror.start(
                agent.address(),
                Stream.concat(Stream.of("-service-id=" + name), Stream.of(flags))
                        .toArray(String[]::new));
    }

    private void register() {
        agent.put("/v1/agent/service/register", "{\"Name\": \"" + name + "\"}");
    }

    private void put(String key, String value) {
        assertThat(agent.put("/v1/kv/" + name + "/" + key, value)).contains("true");
    }

    private String awaitReport(String status) {
        return await().until(
                        () -> agent.get("/v1/praetor/config-reports?prefix=" + name + "/"),
                        report -> report.matches("(?s).*\"" + status + "\".*\"Pending\": ?false.*"));
    }
}
