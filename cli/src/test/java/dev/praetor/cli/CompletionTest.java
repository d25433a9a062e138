package dev.praetor.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionTest {

    private final FakeAgent agent = new FakeAgent()
            .respond("GET /v1/catalog/services", "{\"web\": [], \"worker\": [], \"db\": []}")
            .respond("GET /v1/kv/a", "[\"app/\"]")
            .respond("GET /v1/kv/app/", "[\"app/a b\", \"app/sub/\"]");
    private final Map<String, String> environment = new HashMap<>(Map.of("CONSUL_HTTP_ADDR", agent.address()));
    private Duration timeout = Duration.ofMinutes(1);

    @AfterEach
    void stop() {
        agent.close();
    }

    private List<String> complete(String line, String... arguments) {
        environment.put("COMP_LINE", line);
        PrintStream discard = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        Terminal terminal = new Terminal(InputStream.nullInputStream(), discard, discard, environment);
        return Completion.of(List.of(arguments), terminal, timeout);
    }

    @Test
    void completesCommandNames() {
        assertThat(complete("consul ")).contains("agent", "kv", "watch").doesNotContain("kv get", "-help");
        assertThat(complete("consul k")).containsExactly("keygen", "keyring", "kv");
        assertThat(complete("consul kv "))
                .containsExactly("delete", "export", "get", "import", "mirror", "put", "status", "sync");
        assertThat(complete("/usr/bin/consul  catalog  no")).containsExactly("nodes");
        assertThat(complete("consul bogus k")).containsExactly("keygen", "keyring", "kv");
        assertThat(complete("consul -"))
                .containsExactly("-autocomplete-install", "-autocomplete-uninstall", "-help", "-version");
        assertThat(complete("consul")).isEmpty();
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void completesFlagsOnlyBeforeTheArguments() {
        assertThat(complete("consul kv put -t")).containsExactly("-tls-server-name", "-token", "-token-file", "-ttl");
        assertThat(complete("consul kv get -token x -recurse --de")).containsExactly("--detailed");
        assertThat(complete("consul join -")).contains("-wan", "-config-dir");
        assertThat(complete("consul kv put a -t")).isEmpty();
    }

    @Test
    void offersOnlyFlagsThatTheCommandAccepts() {
        for (String command : CommandNames.descendants("")) {
            for (String flag : complete("consul " + command + " -")) {
                // The unknown flag stops the command before it does anything.
                String line = command + " " + flag + "=1 -no-such-flag";
                if (!command.equals("join")) {
                    assertThat(agent.run(line.split(" ", -1)).error())
                            .as(line)
                            .doesNotContain("defined: " + flag + "\n");
                }
            }
        }
    }

    @Test
    void completesFlagValues() {
        assertThat(complete("consul members -format ")).containsExactly("json", "pretty");
        assertThat(complete("consul members -format=j")).containsExactly("json");
        assertThat(complete("consul config list -kind service-r"))
                .containsExactly("service-resolver", "service-router");
        assertThat(complete("consul catalog nodes -service w")).containsExactly("web", "worker");
        assertThat(complete("consul members -token ")).isEmpty();
    }

    @Test
    void completesServicesAndKeysFromTheAgentOnTheLine() {
        environment.remove("CONSUL_HTTP_ADDR");
        String flags = "-http-addr " + agent.address() + " -token='a secret' -datacenter=dc2 ";
        assertThat(complete("consul intention create " + flags + "-deny web d")).containsExactly("db");
        assertThat(agent.lastHeader("X-Consul-Token")).isEqualTo("a secret");
        assertThat(agent.lastRequest()).contains("dc=dc2", "stale");
        assertThat(complete("consul kv get " + flags + "a")).containsExactly("app/", "app/a b", "app/sub/");
        assertThat(complete("consul kv put " + flags + "key a")).isEmpty();
    }

    @Test
    void omitsNamesThatWouldBeParsedAsFlags() {
        agent.respond("GET /v1/kv/", "[\"-stale\", \"color\"]");
        assertThat(complete("consul kv export ")).containsExactly("color");
        assertThat(complete("consul kv export -- ")).containsExactly("-stale", "color");
    }

    @Test
    void completesFiles(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve("web.hcl"));
        Files.createFile(directory.resolve(".hidden"));
        environment.put("HOME", directory.toString());
        assertThat(complete("consul config write " + directory + "/")).containsExactly(directory + "/web.hcl");
        assertThat(complete("consul kv put a @" + directory + "/w")).containsExactly("@" + directory + "/web.hcl");
        assertThat(complete("consul members -token-file ~/.")).containsExactly("~/.hidden");
    }

    @Test
    void writesCandidatesAsEachShellExpects() {
        environment.put("COMP_POINT", "24");
        assertThat(complete("consul members -format=j -wan", "consul", "j", "="))
                .containsExactly("json");
        assertThat(complete("consul kv get app/", "consul", "app/", "get")).containsExactly("app/a\\ b", "app/sub/");
        environment.put("COMP_CWORD", "3");
        assertThat(complete("consul members -format=j")).containsExactly("-format=json$'\\x20'");
        assertThat(complete("consul kv get app/")).containsExactly("app/a$'\\x20'b$'\\x20'", "app/sub/");
    }

    @Test
    void givesUpOnAnAgentThatDoesNotRespond() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            timeout = Duration.ofMillis(50);
            assertThat(complete("consul kv get -http-addr=127.0.0.1:" + silent.getLocalPort() + " a"))
                    .isEmpty();
        }
    }

    @Test
    void printsNoErrorsAndDoesNotRunTheCommand() {
        agent.withEnv("COMP_LINE", "consul kv delete denied").withEnv("CONSUL_HTTP_SSL_VERIFY", "maybe");
        assertThat(agent.run("kv", "delete", "denied")).isEqualTo(new FakeAgent.CommandResult(0, "", ""));
        assertThat(agent.requests()).allMatch(request -> request.startsWith("GET "));
    }
}
