package dev.praetor.interop.sync;

import static dev.praetor.interop.agent.DefaultDenyAgents.ROOT;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.SeedSource;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.ExternalProgram.Result;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.model.kv.SyncChanges;
import dev.praetor.model.kv.SyncChangesCodec;
import dev.praetor.model.kv.SyncEntry;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** {@code kv sync} and {@code kv export -dir} against an agent that denies by default. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KvSyncTest {

    private TestAgent agent;
    private SyncFixture shop;

    @BeforeAll
    void start(@TempDir Path directory) {
        agent = DefaultDenyAgents.server(
                directory,
                List.of("-hcl", "key_rules = [{ prefix = \"ruled/\", validate = true, max_bytes = 65536 }]"));
    }

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        shop = SyncFixture.of(agent, directory);
    }

    @Test
    void plansThenAppliesOneChange() throws IOException {
        shop.put("application.yml?flags=7", "name: shop\npool: 20\n");
        shop.put("old", "1");
        shop.put("same", "1");
        String sibling = "/v1/kv/" + shop.prefix().replace("/", "-dev/a");
        shop.request(sibling, "kept");
        shop.file("application.yml", "name: shop\npool: 30\n");
        shop.file("features/discount", "on");
        shop.file("same", "1");
        String before = shop.listing();
        String planned = shop.index();

        assertThat(shop.withRules("key_prefix 'PREFIX' { policy = 'read' }")
                        .sync("-prune")
                        .assertSuccess())
                .isEqualTo("""
                    ~ P/application.yml
                        (1 line added, 1 removed)
                    + P/features/discount
                        (1 line added, 0 removed)
                        (syntax not checked)
                    - P/old
                        (0 lines added, 1 removed)
                    Nothing was changed. To apply 3 changes, run again with -cas=%s -yes
                    """.formatted(planned));
        assertThat(shop.sync("-detailed-exitcode").status()).isEqualTo(2);
        assertThat(shop.sync("-format=json", "-diff").assertSuccess().replaceAll("\\s", ""))
                .contains("\"Index\":" + planned, "\"Op\":\"update\",\"Diff\":[\"-pool:20\",\"+pool:30\"]")
                .doesNotContain("AppliedIndex", "P/old");
        assertThat(shop.listing()).isEqualTo(before);

        String output = shop.withRules("key_prefix 'PREFIX' { policy = 'write' }")
                .sync("-prune", "-yes", "-cas=" + planned, "-message=3f2a1c9 Raise the pool")
                .assertSuccess();
        String written = shop.index();
        assertThat(output).endsWith("Applied 3 changes at index " + written + ".\n");
        assertThat(shop.names()).containsExactly("application.yml", "features/discount", "same");
        assertThat(shop.listing()).containsPattern("\"Flags\": ?7").containsPattern("\"ModifyIndex\": ?" + planned);
        assertThat(agent.get(sibling + "?raw&token=" + ROOT).body()).isEqualTo("kept");
        assertThat(shop.run("history", "-kind=key", "-prefix=" + shop.prefix(), "-since=" + planned)
                        .output()
                        .lines())
                .hasSize(3)
                .allSatisfy(line -> assertThat(line)
                        .startsWith(written + " ")
                        .contains("  sync by token")
                        .endsWith("message \"3f2a1c9 Raise the pool\""));

        assertThat(shop.sync("-prune", "-yes", "-detailed-exitcode").assertSuccess())
                .isEqualTo("No changes at index " + written + ".\n");
        assertThat(shop.index()).isEqualTo(written);
    }

    @Test
    void printsValuesOnlyWithDiffAndEscapesControlCharacters() throws IOException {
        shop.put("app.yml", "password: hunter2\nport: 1\n");
        shop.put("db/token", "hunter2");
        shop.put("motd", "hello");
        shop.put("wide", "a");
        shop.file("app.yml", "password: hunter3\nport: 2\n");
        shop.file("db/token", "hunter3");
        shop.file("motd", "\u001b[2Jhello");
        shop.file("new\n::error::", "password=hunter3");
        shop.file("wide", "password=hunter3".getBytes(UTF_16LE));
        shop.put("x.conf", "requirepass hunter2");
        shop.file("x.conf", "requirepass hunter3");
        assertThat(shop.sync("-diff").assertSuccess().replace("    (syntax not checked)\n", ""))
                .startsWith("""
                    ~ P/app.yml
                        - password: hunter2
                        - port: 1
                        + password: hunter3
                        + port: 2
                    ~ P/db/token
                        - hunter2
                        + hunter3
                    ~ P/motd
                        - hello
                        + \\x1b[2Jhello
                    + "P/new\\n::error::"
                        + password=hunter3
                    ~ P/wide
                        (not UTF-8 text: 1 -> 32 bytes)
                    """);
        assertThat(shop.sync().assertSuccess())
                .startsWith("~ P/app.yml\n    (2 lines added, 2 removed)\n")
                .doesNotContain("hunter", "hello");
        assertThat(shop.sync("-format=json").assertSuccess()).doesNotContain("hunter");
    }

    @Test
    void failsOnConflictsLocksAndMissingPermissions() throws IOException {
        shop.file("a", "new");
        shop.file("private/b", "new");
        shop.put("gone", "1");
        String planned = shop.index();
        agent.delete("/v1/kv/" + shop.prefix() + "gone?token=" + ROOT);
        assertThat(shop.failedPlan("-cas=" + planned)).contains("409", "\"P/gone\" changed at index");
        shop.put("private/c", "1");
        assertThat(shop.failedPlan("-cas=" + planned)).contains("\"P/private/c\" changed at index");

        SyncFixture narrow = shop.withRules(
                "key_prefix 'PREFIX' { policy = 'write' } key_prefix 'PREFIXprivate/' { policy = 'deny' }");
        assertThat(narrow.failedPlan()).contains("403", "key:write", "P/private/b");
        assertThat(narrow.failedPlan("-prune", "-exclude=private")).contains("ACLs hide keys under \"P/\"");
        assertThat(shop.withToken("").failedSync()).contains("no ACL token was given", "403");
        assertThat(shop.withToken("").failedPlan("-prune")).contains("ACLs hide keys");

        String session = shop.request("/v1/session/create", "{}").replaceAll("(?s).*\"ID\": ?\"([^\"]+)\".*", "$1");
        shop.put("a?acquire=" + session, "held");
        assertThat(shop.failedPlan()).contains("\"P/a\" is locked by a session");
        assertThat(agent.put(
                                "/v1/praetor/sync?prefix=" + shop.prefix() + "&token=" + ROOT,
                                "{\"Delete\": [\"" + shop.prefix() + "a\"]}")
                        .body())
                .contains("is locked by a session");
        shop.file("a", "held");
        shop.sync("-yes").assertSuccess();
    }

    @Test
    void doesNotPruneForAnAnonymousCallerWhoMayMissKeys() throws IOException {
        shop.put("old", "1");
        shop.put("private/a", "1");
        shop.file("new", "1");
        shop.request("/v1/acl/policy", """
            {"Name": "partial", "Rules":
             "key_prefix \\"%s\\" { policy = \\"write\\" } key_prefix \\"%1$sprivate/\\" { policy = \\"deny\\" }"}
            """.formatted(shop.prefix()));
        String anonymous = "/v1/acl/token/00000000-0000-0000-0000-000000000002";
        shop.request(anonymous, "{\"Policies\": [{\"Name\": \"partial\"}]}");
        try {
            for (String token : List.of("", "anonymous")) {
                assertThat(shop.withToken(token).failedPlan("-prune")).contains("ACLs may hide keys under \"P/\"");
            }
            shop.withToken("").sync("-yes").assertSuccess();
            assertThat(shop.names()).containsExactly("new", "old", "private/a");
        } finally {
            shop.request(anonymous, "{}");
        }
    }

    @Test
    void prunesOnlyWhatCouldBeAFile() throws IOException {
        for (String name :
                List.of("", ".lock", "README.txt", "docs/a.txt", "drafts/a", "empty/", "old", "x/drafts/a")) {
            shop.put(name, "");
        }
        shop.file(".git/config", "x");
        shop.file("NOTES.txt", "x");
        String[] flags = {"-prune", "-exclude=*.txt", "-exclude=/drafts/"};
        assertThat(shop.failedPlan(flags)).contains("no files to sync", "-force");
        shop.file("a", "1");
        assertThat(shop.run("kv", "sync", "-prune", "-yes", shop.directory().toString(), "/")
                        .output())
                .contains("-prune at the root");
        assertThat(shop.failedPlan("-exclude=[")).contains("invalid -exclude \"[\"");
        Files.delete(shop.directory().resolve("a"));

        shop.sync(flags[0], flags[1], flags[2], "-force", "-yes").assertSuccess();
        assertThat(shop.names()).containsExactly("", ".lock", "README.txt", "docs/a.txt", "drafts/a");
    }

    @Test
    void guardsAgainstAnIncompleteCheckout() throws IOException {
        for (int number = 0; number < 9; number++) {
            shop.file("k" + number, "1");
        }
        Path route = shop.file("routes/eu/a", "1");
        shop.sync("-yes").assertSuccess();

        Files.delete(route);
        Files.delete(route.getParent());
        assertThat(shop.failedPlan("-prune")).contains("D/routes/: there are no files", "-force");
        Files.delete(shop.directory().resolve("routes"));
        for (int number = 0; number < 4; number++) {
            Files.delete(shop.directory().resolve("k" + number));
        }
        shop.sync("-prune").assertSuccess();
        Files.delete(shop.directory().resolve("k4"));
        assertThat(shop.failedPlan("-prune")).contains("delete 6 of 10 keys", "-force");
        shop.sync("-prune", "-force", "-yes").assertSuccess();
        assertThat(shop.names()).hasSize(4);

        for (int number = 5; number < 9; number++) {
            Files.delete(shop.directory().resolve("k" + number));
        }
        shop.file("unrelated", "1");
        assertThat(shop.failedPlan("-prune")).contains("delete 4 of 4 keys", "-force");
    }

    @Test
    void failsPastTheLimits() throws IOException {
        shop.file("a", "1");
        shop.file("large", new byte[(512 << 10) + 1]);
        assertThat(shop.failedPlan()).contains("413", "\"P/large\" has 524289 bytes", "kv_max_value_size");
        shop.file("large", new byte[(8 << 20) + 1]);
        assertThat(shop.failedPlan()).contains("D/large: it has 8388609 bytes");
        shop.file("large", "");
        for (int number = 0; number < 16; number++) {
            shop.file("part" + number, new byte[512 << 10]);
        }
        assertThat(shop.failedPlan()).contains("10000 keys and 8388608 bytes");

        // The limits apply to the changes, not to the directory.
        shop.sync("-yes", "-exclude=part0").assertSuccess();
        assertThat(shop.sync("-yes").assertSuccess()).contains("Applied 1 change at");
    }

    @Test
    void namesEveryInvalidFile() throws IOException {
        shop.file("fine.yml", "a: 1\n");
        shop.file("bad.yml", "a: 1\na: 2\n");
        shop.file("sub/bad.json", "{\n  \"a\": 1,\n}\n");
        shop.file("wide.yml", "a: 1\n".getBytes(UTF_16));
        assertThat(shop.failedPlan("-exclude=fine.yml"))
                .contains(
                        "D/bad.yml: invalid YAML at line 2, column 1",
                        "D/sub/bad.json: invalid JSON at line 3, column 1");
        assertThat(shop.sync("-validate=false", "-yes").assertSuccess()).contains("D/wide.yml: the value is UTF-16");
        assertThat(shop.sync().assertSuccess()).startsWith("No changes");
    }

    @Test
    void selectsFormatsByPatternAndNamesUncheckedFiles() throws IOException {
        shop.file("shop/data", "a: [5\n");
        shop.file("javax.xml", "DEBUG\n");
        assertThat(shop.sync("-format=json").assertSuccess())
                .containsIgnoringWhitespaces("\"Unchecked\": [\"P/shop/data\"]");
        assertThat(shop.failedPlan("-syntax=data=yaml")).contains("D/shop/data: invalid YAML");
        assertThat(shop.failedPlan("-syntax=data")).contains("invalid -syntax", "PATTERN=FORMAT");

        shop.file("empty.json", "");
        shop.file("nginx.conf", "<<<<<<< HEAD\nhunter2\n=======\nhunter3\n>>>>>>> main\n");
        assertThat(shop.failedPlan())
                .contains("D/empty.json: invalid JSON", "D/nginx.conf")
                .doesNotContain("hunter");
        shop.sync("-yes", "-trim", "-syntax=*.json=none", "-syntax=*.conf=none").assertSuccess();
        assertThat(shop.value("javax.xml")).isEqualTo("DEBUG");
    }

    @Test
    void serversEnforceKeyRules() throws IOException {
        SyncFixture ruled = new SyncFixture(agent, agent.url(), ROOT, shop.directory(), "ruled/");
        ruled.file("a", "1");
        ruled.file("b.json", "{");
        assertThat(ruled.failedPlan("-validate=false")).contains("400", "\"P/b.json\": invalid JSON at line 1");
        ruled.file("b.json", "{}");
        ruled.file("c", new byte[65_536]);
        assertThat(ruled.failedPlan()).contains("507", "\"P/\"");
        assertThat(ruled.withRules("key_prefix 'PREFIX' { policy = 'read' }")
                        .sync()
                        .output())
                .contains("507");
        ruled.sync("-yes", "-exclude=c").assertSuccess();
    }

    @Test
    void takesFilesAsPeopleSaveThem() throws IOException {
        shop.put("windows.yml", "a: 1\nb: 2\n");
        shop.file("windows.yml", "\ufeffa: 1\r\nb: 2\r\n");
        shop.file("one-line.json", "{}\n");
        shop.file("port", "8080\n");
        shop.file("host", "db\r\n\r\n");
        shop.file("spaced", "a ");
        shop.file("marked", "\ufeffon");
        shop.file("two-lines", "a\nb\n");
        shop.file("menu du café/100% + a?b#c", "x");
        shop.file("cafe\u0301", "x");
        shop.file("windows.yml~", "old");
        shop.file(".htpasswd", "x");
        shop.put(".lock", "x");
        shop.file(".windows.yml.swp", "old");
        Files.createSymbolicLink(shop.directory().resolve(".#windows.yml"), Path.of("user@host.1234"));

        assertThat(shop.sync().assertSuccess())
                .contains(
                        "~ P/windows.yml\n    (adds a byte order mark)\n    (adds CRLF line endings)\n",
                        "Warning: D/host, D/port: the line ending becomes part of the value. Use -trim",
                        "Warning: D/.htpasswd: skipped",
                        "Warning: P/.lock: this key cannot be a file",
                        "Warning: D/marked: the byte order mark",
                        "Warning: D/spaced: the value ends with a space",
                        "Warning: D/windows.yml~: this looks like a backup",
                        "Warning: D/cafe\u0301: the name has decomposed accents")
                .doesNotContain(".swp", ".#");
        assertThat(shop.sync("-trim", "-exclude=*~", "-yes").assertSuccess()).doesNotContain("line ending becomes");
        assertThat(List.of("port", "host", "two-lines", "one-line.json", "windows.yml"))
                .map(shop::value)
                .containsExactly("8080", "db", "a\nb\n", "{}\n", "\ufeffa: 1\r\nb: 2\r\n");
        assertThat(shop.names()).contains("menu du café/100% + a?b#c").doesNotContain("windows.yml~");
    }

    @Test
    void followsLinksOnlyWithinTheDirectory() throws IOException {
        // The layout of a mounted ConfigMap, with one item in a subdirectory.
        Path root = shop.directory();
        shop.file("..2026_01_01_00_00_00.1/app.yml", "a: 1\n");
        shop.file("..2026_01_01_00_00_00.1/features/discount", "on");
        Files.createSymbolicLink(root.resolve("..data"), Path.of("..2026_01_01_00_00_00.1"));
        Files.createSymbolicLink(root.resolve("app.yml"), Path.of("..data/app.yml"));
        Files.createSymbolicLink(root.resolve("features"), Path.of("..data/features"));
        shop.sync("-yes").assertSuccess();
        assertThat(shop.names()).containsExactly("app.yml", "features/discount");

        shop.file(".git/config", "x");
        Path outside = Files.writeString(root.resolveSibling(root.getFileName() + "-other"), "x");
        Map<String, String> problems = Map.of(
                outside.toString(),
                "leaves the directory",
                "..",
                "leaves the directory",
                "missing",
                "is broken",
                ".",
                "leads to a directory that contains it",
                ".git/config",
                "leads into .git");
        for (Map.Entry<String, String> problem : problems.entrySet()) {
            Path link = Files.createSymbolicLink(root.resolve("link"), Path.of(problem.getKey()));
            assertThat(shop.failedPlan()).contains("D/link", "the symbolic link " + problem.getValue());
            Files.delete(link);
        }
    }

    private void store(Map<String, byte[]> values) {
        List<SyncEntry> entries = values.entrySet().stream()
                .map(entry -> new SyncEntry(Bytes.of(shop.prefix() + entry.getKey()), Bytes.wrap(entry.getValue()), 5))
                .toList();
        shop.request(
                "/v1/praetor/sync?prefix=" + shop.prefix(),
                new String(JsonWriter.encode(new SyncChanges(entries, null), SyncChangesCodec.INSTANCE), UTF_8));
    }

    private Result export() {
        return shop.run("kv", "export", "-dir=" + shop.directory(), shop.prefix());
    }

    @Test
    void onlyTheOwnerCanReadAnExport() throws IOException {
        Path target = shop.directory().resolve("exported");
        shop.run("kv", "put", shop.prefix() + "db/password", "hunter2");

        shop.run("kv", "export", "-dir=" + target, shop.prefix());

        assertThat(Files.getPosixFilePermissions(target)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(Files.getPosixFilePermissions(target.resolve("db/password")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void exportThenSyncChangesNothing(long seed) {
        Random random = new Random(seed);
        List<String> parts = List.of(
                "a", "B", " ", "é", "e\u0301", "日本", "😀", "%2F", "?", "#", "\\", "\"", "\n", "*", "~", "-", "x.",
                "x.yml");
        Map<String, byte[]> values = new TreeMap<>();
        while (values.size() < 300) {
            StringBuilder name = new StringBuilder();
            for (int depth = random.nextInt(3); depth > 0; depth--) {
                name.append('d').append(parts.get(random.nextInt(parts.size()))).append('/');
            }
            for (int length = random.nextInt(4); length > 0; length--) {
                name.append(parts.get(random.nextInt(parts.size())));
            }
            byte[] value = new byte[name.isEmpty() || name.toString().endsWith("/") ? 0 : random.nextInt(200)];
            random.nextBytes(value);
            values.put(name.toString(), value);
        }
        store(values);

        assertThat(export().assertSuccess()).startsWith("Exported 300 keys");
        values.forEach((name, value) -> {
            if (value.length > 0) {
                assertThat(shop.directory().resolve(name)).hasBinaryContent(value);
            }
        });
        assertThat(shop.sync("-prune", "-yes", "-detailed-exitcode").assertSuccess())
                .startsWith("No changes");
    }

    @Test
    void exportNamesTheKeysThatCannotBeFiles() {
        List<String> unfit = List.of(
                "../escaped",
                "/absolute",
                ".git/config",
                "a//b",
                "nul\0",
                "x".repeat(256),
                "deep/".repeat(900) + "x",
                "folder/");
        Map<String, byte[]> values = new TreeMap<>(Map.of("db", new byte[1], "db/host", new byte[1]));
        unfit.forEach(name -> values.put(name, new byte[1]));
        store(values);

        Result result = export();
        assertThat(result.status()).isEqualTo(2);
        assertThat(result.output().lines().filter(line -> line.contains("cannot be a file")))
                .hasSize(unfit.size() + 1);
        assertThat(shop.directory().toFile().list()).containsExactly("db");
        assertThat(shop.directory().getParent().toFile().list()).hasSize(1);
        assertThat(shop.sync("-prune").assertSuccess())
                .startsWith("- P/db\n    (not UTF-8 text: 1 -> 0 bytes)\nWarning: P/../escaped, ")
                .contains("and 3 more: this key cannot be a file", "\nNothing was changed. To apply 1 change,");
        assertThat(export().output()).contains("the directory is not empty");
    }
}
