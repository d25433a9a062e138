package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** cli.md section 2.1, row {@code validate}. The expected messages are those of Consul 1.21.4 for the same files. */
class ValidateCommandTest {

    private static final CommandResult VALID = new CommandResult(0, "Configuration is valid!\n", "");

    private final FakeAgent agent = new FakeAgent();

    @TempDir
    private Path directory;

    @AfterEach
    void assertNoRequests() {
        assertThat(agent.requests()).isEmpty();
        agent.close();
    }

    private String file(String name, String content) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content).toString();
    }

    private static CommandResult invalid(String text) {
        return new CommandResult(1, "", "Config validation failed: " + text + "\n");
    }

    @Test
    void acceptsAValidConfiguration() throws IOException {
        String json = file("a.json", "{\"data_dir\":\"/tmp/x\"}");
        String hcl = file("b.hcl", "service { name = \"web\" }\n");
        assertThat(agent.run("validate", json)).isEqualTo(VALID);
        assertThat(agent.run("validate", hcl, json)).isEqualTo(VALID);
        assertThat(agent.run("validate", "--", directory.toString())).isEqualTo(VALID);
        assertThat(agent.run("validate", "-quiet", json)).isEqualTo(new CommandResult(0, "", ""));
        assertThat(agent.run("validate", "-config-format=hcl", json)).isEqualTo(VALID);
    }

    @Test
    void warnsOnStandardErrorUnlessQuiet() throws IOException {
        file("d/ok.hcl", "data_dir = \"/tmp/x\"\nserver = true\nbootstrap_expect = 1\n");
        file("d/sub/bad.json", "{");
        String other = file("d/other.txt", "x");
        String path = directory.resolve("d").toString();
        assertThat(agent.run("validate", path))
                .isEqualTo(new CommandResult(
                        0,
                        "Configuration is valid!\n",
                        "skipping file " + other + ", extension must be .hcl or .json, or config format must be set\n"
                                + "BootstrapExpect is set to 1; this is the same as Bootstrap mode.\n"
                                + "bootstrap = true: do not enable unless necessary\n"));
        assertThat(agent.run("validate", "-quiet", path)).isEqualTo(new CommandResult(0, "", ""));
    }

    @Test
    void reportsUnreadableFiles() throws IOException {
        String none = directory.resolve("none.json").toString();
        String file = file("a.json", "{}");
        String noExtension = file("odd", "x");
        assertThat(agent.run("validate", "-quiet", none))
                .isEqualTo(
                        invalid("config: Open failed on " + none + ". open " + none + ": no such file or directory"));
        assertThat(agent.run("validate", file + "/x"))
                .isEqualTo(invalid("config: Open failed on " + file + "/x. open " + file + "/x: not a directory"));
        assertThat(agent.run("validate", ""))
                .isEqualTo(invalid("config: Open failed on . open : no such file or directory"));
        assertThat(agent.run("validate", noExtension))
                .isEqualTo(invalid("file " + noExtension
                        + " has unknown extension; must be .hcl or .json, or config format must be" + " set"));
        Files.createSymbolicLink(directory.resolve("link.json"), Path.of("nowhere"));
        String link = directory.resolve("link.json").toString();
        assertThat(agent.run("validate", directory.toString()))
                .isEqualTo(
                        invalid("config: failed to read " + link + ": open " + link + ": no such file or directory"));
    }

    @Test
    void reportsErrorsWithTheirLocation() throws IOException {
        String unknown = file("a.json", "{\"data_dir\":\"/tmp/x\",\"no_such_key\":1}");
        String hcl = file("b.hcl", "service {\n name = \"x\n}");
        String truncated = file("c.json", "{\"data_dir\":");
        String none = file("d.json", "{}");
        assertThat(agent.run("validate", unknown))
                .isEqualTo(invalid(
                        "failed to parse " + unknown + ": 1 error occurred:\n\t* invalid config key no_such_key\n\n"));
        assertThat(agent.run("validate", hcl))
                .isEqualTo(invalid("failed to parse " + hcl + ": At 2:11: literal not terminated"));
        assertThat(agent.run("validate", truncated))
                .isEqualTo(
                        invalid("failed to parse " + truncated + ": unexpected end of JSON input (line 1, column 13)"));
        assertThat(agent.run("validate", none)).isEqualTo(invalid("data_dir cannot be empty"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '^',
            value = {
                "log_level = ~purple~|Invalid log level: purple. Valid log levels are: [TRACE DEBUG INFO WARN ERR"
                        + " ERROR]",
                "encrypt = ~c2hvcnQ=~|Failed to configure keyring: key size must be 16, 24 or 32 bytes",
                "service { name = ~w~ check { args = [~true~] interval = ~10s~ } }|Failed to register service \"w\":"
                        + " Scripts are disabled on this agent; to enable, configure 'enable_script_checks' or"
                        + " 'enable_local_script_checks' to true",
                "service { port = 1 }|Failed to register service \"\": Service name missing",
                "watches = [{ type = ~nodes~ }]|Must define a watch handler",
                "protocol = 9|Failed to start Consul client: Protocol version '9' too high. Must be in range: [2, 3]",
            })
    void rejectsSettingsThatWouldFailAtStartup(String setting, String message) throws IOException {
        String path = file("a.hcl", "data_dir = \"/tmp/x\"\nbind_addr = \"127.0.0.1\"\n" + setting.replace('~', '"'));
        assertThat(agent.run("validate", path)).isEqualTo(invalid(message));
    }

    @Test
    void rejectsAMissingCertificate() throws IOException {
        String path = file(
                "a.hcl",
                "data_dir = \"/tmp/x\"\nbind_addr = \"127.0.0.1\"\n"
                        + "tls { https { cert_file = \"/none.pem\" key_file = \"/none.key\" } }");
        assertThat(agent.run("validate", path).error())
                .startsWith("Config validation failed: ")
                .contains("/none");
    }

    @Test
    void suggestsAReplacementForARemovedKey() throws IOException {
        String path = file("a.hcl", "check { script = \"x\" }");
        assertThat(agent.run("validate", path).error())
                .endsWith("invalid config key check.script\n\n\ncheck.script: use args\n");
    }

    @Test
    void reportsUsageErrors() {
        String undefined = "flag provided but not defined: -x\n";
        CommandResult rejected = agent.run("validate", "-x");
        assertThat(rejected.code()).isOne();
        assertThat(rejected.error())
                .matches(undefined + "Usage:\n  -config-format string\n    \t.+\n  -quiet\n    \t.+\n" + undefined);
        assertThat(agent.run("validate", "-config-format=xml").error())
                .isEqualTo("Must specify at least one config file or directory\n");
        assertThat(agent.run("validate", "-config-format=xml", "file"))
                .isEqualTo(new CommandResult(1, "", "-config-format must be either 'hcl' or 'json\n"));
        assertThat(agent.run("validate", "-h").out())
                .startsWith("Usage: praetor validate [options] FILE_OR_DIRECTORY...\n");
    }
}
