package dev.praetor.mesh.dryrun;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.server.endpoint.config.SubmittedEntries;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.table.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A write may keep a stored setting that Envoy rejects, but may not add one. */
final class StoredMistakesTest {

    private static ConfigEntry entry(String kind, String fields) {
        String json = ("{'Kind': '" + kind + "', 'Name': 'global', " + fields + "}").replace('\'', '"');
        return EntryReader.read(JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), Codecs.ANY, JsonMode.LENIENT));
    }

    private static String error(String kind, String stored, String written) {
        SidecarSettingsValidator validator = new SidecarSettingsValidator();
        assertThat(SubmittedEntries.error(entry(kind, written), validator))
                .as("as a new entry")
                .isNotEmpty();
        Transaction state = new Transaction(StateModules.SCHEMA.emptyState().tables());
        state.begin(1);
        state.put(ConfigTables.ENTRIES, entry(kind, stored));
        return SubmittedEntries.error(entry(kind, written), state, validator);
    }

    @Test
    void aRouteMayMoveAndHidesNoLaterMistake() {
        String route = "{'Match': {'HTTP': {'PathRegex': '('}}}";
        String stored = "'Routes': [" + route + "]";

        assertThat(error("service-router", stored, "'Routes': [{}, " + route + "]"))
                .isEmpty();
        assertThat(error("service-router", stored, "'Routes': [" + route + ", " + route.replace('(', '[') + "]"))
                .startsWith("invalid Routes[1]");
    }

    @Test
    void aSplitMayChangeItsWeight() {
        String stored = "'Splits': [{'Weight': 90, 'RequestHeaders': {'Set': {'host': 'a'}}}]";

        assertThat(error("service-splitter", stored, stored.replace("90", "50")))
                .isEmpty();
        assertThat(error("service-splitter", stored, stored.replace("host", ":path")))
                .startsWith("invalid Splits[0]");
    }

    @Test
    void otherSettingsMayChange() {
        String stored = "'Config': {'bind_port': 70000}";

        assertThat(error("proxy-defaults", stored, stored + ", 'Mode': 'direct'"))
                .isEmpty();
        assertThat(error("proxy-defaults", stored, "'Config': {'bind_port': 70001}"))
                .contains("70001");
    }

    @Test
    void aKeySetUriFollowsTheSyntaxOfConsulAndEnvoy() {
        String valid = "'JSONWebKeySet': {'Remote': {'URI': 'https://example.com/a|b?tenant={x}'}}";
        String spaced = valid.replace('|', ' ');

        assertThat(SubmittedEntries.error(
                        EntryRules.validate(entry("jwt-provider", valid)), new SidecarSettingsValidator()))
                .isEmpty();
        assertThat(error("jwt-provider", valid, spaced)).contains("percent-encode");
        assertThat(error("jwt-provider", spaced, spaced + ", 'Issuer': 'a'")).isEmpty();
    }

    @Test
    void aStoredUriExcusesNoOtherMistake() {
        String stored = "'JSONWebKeySet': {'Remote': {'URI': 'https://example.com/a b'}}";
        String ca = ", 'JWKSCluster': {'TLSCertificates': {'TrustedCA': {'InlineString': 'x'}}}}}";

        assertThat(error("jwt-provider", stored, stored.replace("a b", "c d"))).contains("percent-encode");
        assertThat(error("jwt-provider", stored, stored.replace("}}", ca))).startsWith("invalid TrustedCA");
    }

    @Test
    void aStoredPolicyExcusesNoOtherMistake() {
        String stored = "'Meta': {'praetor-flap-window': 'x'}";

        assertThat(error("service-defaults", stored, stored)).isEmpty();
        assertThat(error("service-defaults", stored, stored.replace("}", ", 'praetor-protect-threshold': '2'}")))
                .contains("praetor-protect-threshold");
    }

    @Test
    void aCopyOfAStoredMistakeIsNew() {
        String lua = "{'Name': 'builtin/lua'}";
        String stored = list("EnvoyExtensions", 1, lua);
        String route = "{'Match': {'HTTP': {'PathRegex': '('}}}";

        assertThat(error("service-defaults", stored, stored)).isEmpty();
        assertThat(error("service-defaults", stored, list("EnvoyExtensions", 2, lua)))
                .startsWith("invalid EnvoyExtensions[1]");
        assertThat(error("service-router", list("Routes", 1, route), list("Routes", 2, route)))
                .startsWith("invalid Routes[1]");
    }

    @Test
    void anEntryOverTheRegexLimitMayShrinkButNotGrow() {
        String http = "{'HTTP': {'PathRegex': '" + "a{1000}".repeat(30) + "#'}}";
        String route = "{'Match': " + http + "}";
        String source = "{'Name': 's#', 'Permissions': [" + http + "]}";
        String routes = list("Routes", 500, route);
        String sources = list("Sources", 30, source);

        assertThat(error("service-router", routes, list("Routes", 499, route))).isEmpty();
        assertThat(error("service-router", routes, list("Routes", 501, route))).contains("Routes[500]", "the limit");
        assertThat(error("service-intentions", sources, list("Sources", 29, source)))
                .isEmpty();
        assertThat(error("service-intentions", sources, list("Sources", 31, source)))
                .contains("s30", "the limit");
    }

    /** Repeats a part, with its position in place of {@code #}. */
    private static String list(String field, int count, String part) {
        return "'" + field + "': "
                + IntStream.range(0, count)
                        .mapToObj(n -> part.replace("#", Integer.toString(n)))
                        .toList();
    }
}
