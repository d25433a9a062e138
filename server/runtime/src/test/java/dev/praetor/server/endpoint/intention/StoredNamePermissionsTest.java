package dev.praetor.server.endpoint.intention;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.ConfigEntryResponse;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.intention.MatchLimits;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.IntentionMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Permissions on config entries and intentions whose stored name differs from the requested one, and the limits of
 * intention matches.
 */
class StoredNamePermissionsTest {

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final String DENIED = "Permission denied";

    private final TestServer server = new TestServer(
            new AclSettings(true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1)));
    private final String allButDb = token("""
        service_prefix "" { policy = "write" intentions = "write" }
        service "db" { policy = "deny" intentions = "deny" }
        """);

    @AfterEach
    void close() {
        server.close();
    }

    private String token(String rules) {
        String quoted = GoQuote.quote(rules);
        call(AclMethods.POLICY_SET, ROOT, "'Policy': {'Name': 'p', 'Rules': " + quoted + "}")
                .value();
        return call(AclMethods.TOKEN_SET, ROOT, "'Create': true, 'ACLToken': {'Policies': [{'Name': 'p'}]}")
                .value()
                .secretId();
    }

    /**
     * @param members the request's JSON members, with single quotes
     */
    private <Q, R> TestServer.Call<R> call(Method<Q, R> method, String token, String members) {
        byte[] json = ("{'Token': '" + token + "', " + members + "}")
                .replace('\'', '"')
                .getBytes(UTF_8);
        return server.start(method, JsonReader.decode(json, method.requestCodec(), JsonMode.STRICT));
    }

    private static String entry(String kind, String name) {
        String content = switch (kind) {
            case "service-intentions" -> ", 'Sources': [{'Name': 'billing', 'Action': 'allow'}]";
            case "service-splitter" -> ", 'Splits': [{'Weight': 100}]";
            default -> "";
        };
        return "'Entry': {'Kind': '" + kind + "', 'Name': '" + name + "'" + content + "}";
    }

    private TestServer.Call<ConfigEntryResponse> get(String token, String kind, String name) {
        return call(ConfigMethods.GET, token, "'Kind': '" + kind + "', 'Name': '" + name + "'");
    }

    private static String match(String type, List<String> names) {
        return names.stream()
                .map(name -> "{'Name': '" + name + "'}")
                .collect(Collectors.joining(",", "'Match': {'Type': '" + type + "', 'Entries': [", "]}"));
    }

    private static String intention(String operation, String source, String destination) {
        return "'Op': '" + operation + "', 'Intention': {'SourceName': '" + source + "', 'DestinationName': '"
                + destination + "', 'Action': 'allow'}";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service-defaults",
                "service-resolver",
                "service-router",
                "service-splitter",
                "service-intentions"
            })
    void changingCaseDoesNotBypassEntryAcls(String kind) {
        call(ConfigMethods.APPLY, ROOT, "'Entry': {'Kind': 'proxy-defaults', 'Config': {'protocol': 'http'}}")
                .value();
        call(ConfigMethods.APPLY, ROOT, entry(kind, "db")).value();
        ConfigEntry before = get(ROOT, kind, "db").value().entry();

        assertThat(get(allButDb, kind, "DB").error()).startsWith(DENIED);
        assertThat(call(ConfigMethods.APPLY, allButDb, entry(kind, "DB")).error())
                .startsWith(DENIED);
        assertThat(call(ConfigMethods.DELETE, allButDb, entry(kind, "DB")).error())
                .startsWith(DENIED);
        assertThat(get(ROOT, kind, "db").value().entry()).isNotNull().isEqualTo(before);

        assertThat(call(ConfigMethods.APPLY, allButDb, entry(kind, "web")).value())
                .isTrue();
        assertThat(call(ConfigMethods.APPLY, allButDb, entry(kind, "WEB")).value())
                .isTrue();
        assertThat(get(allButDb, kind, "Web").value().entry().name()).isEqualTo("WEB");
        assertThat(call(ConfigMethods.DELETE, allButDb, entry(kind, "web"))
                        .value()
                        .deleted())
                .isTrue();
        assertThat(get(ROOT, kind, "web").value().entry()).isNull();
    }

    @Test
    void casWithALimitedTokenUsesTheCallersIndex() {
        String web = "'Entry': {'Kind': 'service-defaults', 'Name': 'web', 'Protocol': '%s', 'ModifyIndex': %d}";
        assertThat(call(ConfigMethods.APPLY, allButDb, "'Op': 'upsert-cas', " + web.formatted("tcp", 0))
                        .value())
                .isTrue();
        long index =
                get(ROOT, "service-defaults", "web").value().entry().raftIndex().modifyIndex();

        assertThat(call(ConfigMethods.APPLY, allButDb, "'Op': 'upsert-cas', " + web.formatted("http", 0))
                        .value())
                .isFalse();
        assertThat(call(ConfigMethods.DELETE, allButDb, "'Op': 'delete-cas', " + web.formatted("", index + 1))
                        .value()
                        .deleted())
                .isFalse();
        assertThat(call(ConfigMethods.APPLY, allButDb, "'Op': 'upsert-cas', " + web.formatted("http", index))
                        .value())
                .isTrue();
    }

    @Test
    void changingCaseDoesNotBypassIntentionAcls() {
        call(IntentionMethods.APPLY, ROOT, intention("create", "billing", "db")).value();

        for (String write : List.of(
                intention("create", "x", "DB"), intention("upsert", "x", "DB"), intention("delete", "billing", "DB"))) {
            assertThat(call(IntentionMethods.APPLY, allButDb, write).error()).startsWith(DENIED);
        }
        assertThat(call(IntentionMethods.MATCH, allButDb, match("destination", List.of("web", "DB")))
                        .error())
                .startsWith(DENIED);
        assertThat(call(
                                IntentionMethods.CHECK,
                                allButDb,
                                "'Check': {'SourceName': 'billing', 'DestinationName': 'DB', 'SourceType': 'consul'}")
                        .error())
                .startsWith(DENIED);
    }

    @Test
    void newEntryNeedsPermissionOnTheRegisteredService() {
        call(CatalogMethods.REGISTER, ROOT, "'Node': 'n1', 'Address': '10.0.0.1', 'Service': {'Service': 'db'}")
                .value();

        assertThat(call(ConfigMethods.APPLY, allButDb, entry("service-resolver", "DB"))
                        .error())
                .startsWith(DENIED);
        assertThat(call(IntentionMethods.APPLY, allButDb, intention("upsert", "x", "DB"))
                        .error())
                .startsWith(DENIED);
    }

    @Test
    void changingCaseDoesNotRouteToADeniedService() {
        call(ConfigMethods.APPLY, ROOT, entry("service-defaults", "db")).value();
        String redirect = "'Entry': {'Kind': 'service-resolver', 'Name': 'web', 'Redirect': {'Service': '%s'}}";

        assertThat(call(ConfigMethods.APPLY, allButDb, redirect.formatted("DB")).error())
                .startsWith(DENIED);
        assertThat(call(ConfigMethods.APPLY, allButDb, redirect.formatted("api"))
                        .value())
                .isTrue();
    }

    @Test
    void blockingQueriesDoNotReturnADeniedEntryThatAppearsLater() {
        call(ConfigMethods.APPLY, ROOT, entry("service-defaults", "web")).value();
        String blockingOption = "'MinQueryIndex': "
                + get(ROOT, "service-defaults", "web").value().meta().index() + ", ";
        TestServer.Call<?> read =
                call(ConfigMethods.GET, allButDb, blockingOption + "'Kind': 'service-intentions', 'Name': 'DB'");
        TestServer.Call<?> matched =
                call(IntentionMethods.MATCH, allButDb, blockingOption + match("destination", List.of("DB")));
        assertThat(read.isDone()).isFalse();
        assertThat(matched.isDone()).isFalse();

        call(ConfigMethods.APPLY, ROOT, entry("service-intentions", "db")).value();

        assertThat(read.error()).startsWith(DENIED);
        assertThat(matched.error()).startsWith(DENIED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"source", "destination"})
    void emptyNameDoesNotRevealWildcardIntentions(String type) {
        call(IntentionMethods.APPLY, ROOT, intention("upsert", "*", "*")).value();

        assertThat(call(IntentionMethods.MATCH, "", match(type, List.of(""))).error())
                .startsWith(DENIED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"source", "destination"})
    void matchIsLimitedInNamesAndRepeatedBytes(String type) {
        String meta = IntStream.range(0, 20)
                .mapToObj(number -> "'k" + number + "': '" + "x".repeat(500) + "'")
                .collect(Collectors.joining(","));
        call(
                        ConfigMethods.APPLY,
                        ROOT,
                        "'Entry': {'Kind': 'service-intentions', 'Name': '*',"
                                + " 'Sources': [{'Name': '*', 'Action': 'deny'}], 'Meta': {" + meta + "}}")
                .value();
        List<String> names = IntStream.rangeClosed(0, MatchLimits.MAX_NAMES)
                .mapToObj(number -> "s" + number)
                .toList();

        assertThat(call(IntentionMethods.MATCH, ROOT, match(type, names.subList(0, 100)))
                        .value()
                        .matches())
                .hasSize(100)
                .allSatisfy(list -> assertThat(list).hasSize(1));
        assertThat(call(IntentionMethods.MATCH, ROOT, match(type, names.subList(0, 500)))
                        .error())
                .isEqualTo(MatchLimits.RESULT_TOO_LARGE);
        assertThat(call(IntentionMethods.MATCH, ROOT, match(type, names)).error())
                .isEqualTo("intention match has 1025 names, the limit is 1024");
        assertThat(call(IntentionMethods.MATCH, ROOT, match(type, List.of("x".repeat(200_000))))
                        .error())
                .isEqualTo("intention match has 200000 bytes of names, the limit is 131072");
    }

    @Test
    void matchBySourceListsPeersNextToALocalSourceOfTheSameName() {
        call(
                        ConfigMethods.APPLY,
                        ROOT,
                        "'Entry': {'Kind': 'service-intentions', 'Name': 'db', 'Sources': [{'Name': 'web', 'Action':"
                                + " 'allow'}, {'Name': 'web', 'Peer': 'west', 'Action': 'deny'},{'Name': '*', 'Peer':"
                                + " 'west', 'Action': 'deny'}]}")
                .value();

        assertThat(call(IntentionMethods.MATCH, ROOT, match("source", List.of("web")))
                        .value()
                        .matches()
                        .getFirst())
                .extracting(intention -> intention.sourcePeer() + "/" + intention.sourceName())
                .containsExactly("/web", "west/web");
    }
}
