package dev.praetor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent.CommandResult;
import dev.praetor.cli.flag.FlagException;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the messages for mistyped commands and flags, and for flags in the wrong place. */
final class MistakesTest {

    private static final String SECRET = "0b6f1c52-7d3e-4a89-b1c4-5e2f8a9d3c70";

    private final FakeAgent agent = new FakeAgent().respond("PUT /v1/kv/a", "true");

    @AfterEach
    void stop() {
        agent.close();
    }

    private CommandResult run(String line) {
        return agent.run(line.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        memebrs            | 127 | Unknown command "memebrs". Did you mean "members"?
        bogus              | 127 | Unknown command "bogus".
        token list         | 127 | Unknown command "token". Did you mean "acl token"?
        help kv            | 127 | Unknown command "help". Did you mean "kv -h"?
        --verison          | 127 | Unexpected flag "--verison". Did you mean -version?
        acl token craete   | 1   | Unknown command "acl token craete". Did you mean "acl token create"?
        acl tokn create -h | 0   | Unknown command "acl tokn". Did you mean "acl token"?
        kv set a b         | 1   | Unknown command "kv set". Did you mean "kv put"?
        kv -token=x get a  | 1   | Unexpected flag "-token". Put flags after the subcommand.
        operator raft list | 1   | Unknown command "operator raft list". Did you mean "operator raft list-peers"?
        backup             | 127 | Unknown command "backup". Did you mean "snapshot save"?
        completion bash    | 127 | Unknown command "completion". Did you mean "-autocomplete-install"?
        kv list            | 1   | Unknown command "kv list". Did you mean "kv get -keys"?
        kv history a       | 1   | Unknown command "kv history". Did you mean "history -kind=key"?
        services list      | 1   | Unknown command "services list". Did you mean "catalog services"?
        history erse       | 1   | Unknown command "history erse". Did you mean "history erase"?
        kv get -recruse a  | 1   | Unknown flag -recruse. Did you mean -recurse?
        members -fromat=x  | 1   | Unknown flag -fromat. Did you mean -format?
        """)
    void namesTheMistakeOnTheLastLine(String line, int code, String message) {
        CommandResult result = run(line);
        assertThat(result.code()).isEqualTo(code);
        assertThat(result.error()).endsWith("\n" + message + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "-token %s members", "kv -token %s get", "acl token %s", "kv put a -token=%s"})
    void neverRepeatsASecret(String line) {
        assertThat(run(line.replace("%s", SECRET)).error()).isNotEmpty().doesNotContain(SECRET);
    }

    @ParameterizedTest
    @CsvSource({
        "TOKEN, HTTP_TOKEN, -token=x",
        "HTTP_TOKEN, HTTP_TOKEN, -token=x",
        "HTTP_ADDR, HTTP_ADDR, -http-addr=AGENT"
    })
    void warnsAboutAnIgnoredVariableUnlessAFlagOverridesIt(String ignored, String used, String flag) {
        agent.withEnv("PRAETOR_" + ignored, SECRET);
        assertThat(run("kv put a b"))
                .isEqualTo(new CommandResult(
                        0,
                        "Success! Data written to: a\n",
                        "Warning: commands ignore PRAETOR_" + ignored + ". Set CONSUL_" + used + " instead.\n"));
        assertThat(agent.lastHeader("X-Consul-Token")).isEqualTo("null");
        assertThat(run("kv put " + flag.replace("AGENT", agent.address()) + " a b")
                        .error())
                .isEmpty();
    }

    @Test
    void acceptsAnApplicationsOwnTokenAndARepeatedAddress() {
        agent.withEnv("PRAETOR_TOKEN", SECRET)
                .withEnv("CONSUL_HTTP_TOKEN", "operator")
                .withEnv("PRAETOR_HTTP_ADDR", agent.address());
        assertThat(run("kv put a b").error()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1d, 24h0m0s", "1.5d30m, 36h30m0s", "90s, 90s", "1d-1h, 1d-1h", "d, d", "200000d, 200000d"})
    void sendsDaysAsHoursAndLeavesOtherTextToTheAgent(String given, String sent) {
        agent.respond("GET /v1/praetor/features", "[\"ttl\"]");
        run("kv put -ttl=" + given + " a b");
        assertThat(agent.lastRequest()).isEqualTo("PUT /v1/kv/a?ttl=" + sent + " b");
    }

    @Test
    void durationFlagsTakeDays() throws FlagException {
        FlagSet flags = new FlagSet();
        Setting<Duration> plain = flags.duration("a", Duration.ZERO, "");
        Setting<Duration> value = flags.durationValue("b", "");
        Setting<String> text = flags.durationText("c", "");
        flags.parse(List.of("-a=1d", "-b=2d12h", "-c=3d"));
        assertThat(plain.get()).hasHours(24);
        assertThat(value.get()).hasHours(60);
        assertThat(text.get()).isEqualTo("72h0m0s");
        assertThat(run("join-token create -ttl=200000d").error()).startsWith("invalid value \"200000d\" for flag -ttl");
    }

    @Test
    void helpStartsWithCommandsThatExist() {
        String introduction = run("-h").out().split("Available commands", 2)[0];
        assertThat(Pattern.compile("\\$ praetor ([a-z]+)")
                        .matcher(introduction)
                        .results()
                        .map(name -> name.group(1)))
                .contains("status")
                .isSubsetOf(CommandNames.subcommands(""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        kv put a -token=s3cr3t                          | -token follows an argument
        kv put a --tokn=s3cr3t                          | -token follows an argument
        lock a -verbose true                            | -verbose follows an argument
        event -name=deploy -- v2 extra                  | Too many command line arguments
        event -name=deploy v2 -node=web                 | -node follows an argument
        maint -enable -reason new disk -service=web     | -service follows an argument
        maint -enable web                               | Unexpected argument "web" at position 2
        maint -enable -token= s3cr3t-s3cr3t             | Unexpected argument at position 3
        maint -enable -service=                         | -service must not be empty
        operator autopilot set-config -cleanup-dead-servers false | Unexpected argument "false"
        acl token create -policy-name=a b -expires-ttl=1h | Unexpected argument "b"
        acl token create -policy-name=a -expires-ttl=0s | -expires-ttl must be positive
        acl token create -policy-name=a -expires-ttl=-1h | -expires-ttl must be positive
        config delete -kind=a -name=b c -cas            | Unexpected argument "c"
        peering delete -name=a b                        | Unexpected argument "b"
        exec -node= reboot                              | -node is empty
        event -name=deploy -service=                    | -service is empty
        services deregister -node= -id=web              | -node must not be empty
        services register -id=web-2 web.hcl             | cannot change a service from a file
        kv delete -recurse                              | Missing PREFIX argument
        kv put -modify-index=5 a b                      | without -cas
        kv put -session=s a b                           | without -acquire or -release
        kv put -cas -acquire -session=s a b             | Cannot use -cas with
        kv import [{"key":"a","vaule":"eA=="}]          | the unknown field "vaule"
        """)
    void rejectsAWriteThatWouldIgnoreItsInput(String line, String message) {
        CommandResult result = run(line);
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.error()).contains(message).doesNotContain("s3cr3t");
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void onlyWarnsAboutAFlagAfterTheArgumentsOfARead() {
        CommandResult result = run("version extra -format=json");
        assertThat(result.code()).isZero();
        assertThat(result.error()).startsWith("Warning: -format follows an argument");
        assertThat(run("validate missing.hcl -quiet").error()).startsWith("Warning: -quiet follows");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kv put a -5",
                "kv put a -",
                "kv put a ---",
                "kv put a -Xmx2g",
                "kv put -- a -ttl=30s",
                "lock a echo -n -verbose",
                "watch -type=nodes handler -type",
                "exec ls -verbose"
            })
    void acceptsArgumentsThatStartWithAHyphen(String line) {
        assertThat(run(line).error()).doesNotContain("Warning", "follows an argument");
    }
}
