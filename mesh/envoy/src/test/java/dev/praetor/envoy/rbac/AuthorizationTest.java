package dev.praetor.envoy.rbac;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Lists;
import dev.praetor.build.Seed;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.testing.Recordings;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.intention.IntentionHTTPHeaderPermission;
import dev.praetor.model.config.intention.IntentionHTTPPermission;
import dev.praetor.model.config.intention.IntentionJWTClaimVerification;
import dev.praetor.model.config.intention.IntentionJWTProvider;
import dev.praetor.model.config.intention.IntentionJWTRequirement;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.config.intention.JWTProviderConfigEntry;
import dev.praetor.model.connect.SpiffeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Evaluates the generated filters as Envoy does, and compares each decision with the documented intention model. */
@Tag("slow")
class AuthorizationTest {
    private static final String DOMAIN = Recordings.TRUST_DOMAIN;
    private static final String PEER_DOMAIN = "66666666-7777-8888-9999-000000000000.consul";
    private static final Principals PRINCIPALS =
            new Principals(DOMAIN, List.of(new PeerBundle("peer", PEER_DOMAIN, "root")));
    private static final List<String> CLIENTS = List.of("web", "web2", "a.b", "axb", "c+ (d)|web", "api");
    private static final List<String> PATHS = List.of("/", "/a", "/a/b", "/b");
    private static final List<String> VALUES = List.of("x", "X", "xy", "yx");
    private static final List<String> METHODS = List.of("GET", "POST", "PUT");
    private static final JwtProviders PROVIDERS =
            new JwtProviders(Map.of("one", provider("one", "issuer"), "two", provider("two", "")));

    /** A request whose verified tokens are given as a role for each provider. */
    private record Request(
            Origin origin, String client, String path, Map<String, String> headers, Map<String, String> roles) {}

    private enum Origin {
        LOCAL,
        /** A peer's client that presents its own certificate, as over TCP. */
        PEER,
        /** A peer's client whose certificate a mesh gateway forwards. */
        GATEWAY,
        /** Like {@link #PEER}, from a namespace of Consul Enterprise. */
        NAMESPACE,
        AGENT
    }

    private final Random random = new Random(Seed.VALUE);

    @Test
    void filtersDecideAsTheIntentionsDo() {
        int allowed = 0;
        for (int round = 0; round < 1000; round++) {
            List<IntentionRule> rules = intentions();
            boolean defaultAllow = random.nextBoolean();
            Authorization authorization = new Authorization(rules, defaultAllow, PRINCIPALS, PROVIDERS);
            Message tcp = rules(authorization.networkFilter());
            Message http = rules(authorization.httpFilters().getLast());
            List<Message> handshake = authorization.tcpClients();
            for (int i = 0; i < 20; i++) {
                Request request = request();
                Optional<IntentionRule> rule = rules.stream()
                        .filter(r -> r.sourcePeer().equals(request.origin() == Origin.LOCAL ? "" : "peer")
                                && List.of("*", request.client()).contains(r.source()))
                        .findFirst()
                        .or(() -> rules.stream()
                                .filter(r -> defaultAllow
                                        && r.sourcePeer().isEmpty()
                                        && r.source().equals("*"))
                                .filter(r -> !r.action().equals("allow") || r.jwt() != null)
                                .min(Comparator.comparing(r -> !r.action().equals("deny"))));
                boolean expected =
                        rule.map(r -> allows(r, request, defaultAllow)).orElse(defaultAllow);
                // Over HTTP, an intention admits a peer's client only through a gateway, but denies it on any path.
                boolean expectedHttp = expected && (defaultAllow || request.origin() != Origin.PEER);
                Request overTcp = request.origin() == Origin.GATEWAY
                        ? new Request(Origin.PEER, request.client(), "", Map.of(), Map.of())
                        : request;
                boolean expectedTcp = rule.map(r -> r.action().equals("allow") && r.jwt() == null)
                        .orElse(defaultAllow);
                boolean connects =
                        handshake.isEmpty() || handshake.stream().anyMatch(m -> matches(m, spiffeId(overTcp)));
                assertThat(List.of(decide(http, request), decide(tcp, overTcp), connects))
                        .as(() -> request + " with default allow " + defaultAllow + " and " + rules)
                        .isEqualTo(List.of(expectedHttp, expectedTcp, expectedTcp));
                allowed += expected ? 1 : 0;
            }
        }
        assertThat(allowed).isBetween(3_000, 17_000);
    }

    @Test
    void handshakeRejectsClientsThatNoIntentionAllows() {
        IntentionRule web = new IntentionRule("web", "", "db", "allow", List.of(), null, 9);
        IntentionRule api = new IntentionRule("api", "", "db", "deny", List.of(), null, 9);
        String id = spiffeId(new Request(Origin.LOCAL, "api", "/", Map.of(), Map.of()));
        for (List<IntentionRule> rules : List.of(List.of(api, web), List.<IntentionRule>of())) {
            assertThat(new Authorization(rules, false, PRINCIPALS, PROVIDERS).tcpClients())
                    .isNotEmpty()
                    .noneMatch(matcher -> matches(matcher, id));
        }
    }

    @Test
    void handshakeExcludesExactlyTheDeniedNamesOfALongList() {
        Supplier<String> name = () -> "s" + String.join("", some(7, () -> pick(List.of("a", "b", "-", ".", "&"))));
        Set<String> denied = Stream.generate(name).limit(1500).collect(Collectors.toSet());
        List<IntentionRule> rules = denied.stream()
                .map(source -> new IntentionRule(source, "", "db", "deny", List.of(), null, 9))
                .toList();
        List<Pattern> matchers = new Authorization(rules, true, PRINCIPALS, PROVIDERS)
                .tcpClients().stream()
                        .map(matcher -> Pattern.compile(matcher.string("safe_regex.regex")))
                        .toList();

        assertThat(matchers).hasSizeGreaterThan(5);
        assertThat(Stream.concat(denied.stream(), Stream.generate(name).limit(1500)))
                .allMatch(client -> denied.contains(client)
                        != matchers.stream()
                                .anyMatch(matcher -> matcher.matcher(new SpiffeId.Service(DOMAIN, "dc1", client).uri())
                                        .matches()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /admin/users            | true
        //admin/users           | true
        /admin//users           | true
        /%2Fadmin/users         | true
        /admin%2fusers          | true
        /admin%5Cusers          | true
        /.%2Fadmin/users        | true
        /admin;v=1/users        | true
        /admin/users;v=1        | true
        /public/..%2Fadmin/keys | true
        /public/..;/admin/keys  | true
        /administrator/users    | false
        /public//admin/users    | false
        /projects/a%2Fb         | false
        /public/a..b/...        | false
        """)
    void aDenyMatchesEverySpellingOfItsPath(String path, boolean denied) {
        for (IntentionHTTPPermission admin : List.of(
                new IntentionHTTPPermission("/admin/users", "", "", null, null),
                new IntentionHTTPPermission("", "/admin/", "", null, null),
                new IntentionHTTPPermission("", "", "^/admin\\/[^/]+$", null, null),
                new IntentionHTTPPermission("", "", "\\Q/admin/\\E.*", null, null))) {
            assertThat(admits(new IntentionPermission("deny", admin, null), true, path))
                    .as("%s", admin)
                    .isEqualTo(!denied);
        }
    }

    @Test
    void anAllowDoesNotMatchAPathThatLeavesItsPrefix() {
        IntentionPermission allow =
                new IntentionPermission("allow", new IntentionHTTPPermission("", "/public/", "", null, null), null);

        assertThat(List.of("/public/a%2Fb", "/public/..%2Fadmin", "/public/%2e%2e%5cadmin", "//public/a"))
                .filteredOn(path -> admits(allow, false, path))
                .containsExactly("/public/a%2Fb");
    }

    private static boolean admits(IntentionPermission permission, boolean defaultAllow, String path) {
        IntentionRule web = new IntentionRule("web", "", "db", "", List.of(permission), null, 9);
        Message filter = new Authorization(List.of(web), defaultAllow, PRINCIPALS, PROVIDERS)
                .httpFilters()
                .getLast();
        return decide(rules(filter), new Request(Origin.LOCAL, "web", path, Map.of(), Map.of()));
    }

    @Test
    void aMissingHeaderMeetsAnInvertedConditionOnlyInADeny() {
        IntentionHTTPPermission notAdmin = new IntentionHTTPPermission(
                "",
                "/",
                "",
                List.of(new IntentionHTTPHeaderPermission("x-role", false, "admin", "", "", "", "", true, false)),
                null);
        for (String action : List.of("deny", "allow")) {
            boolean deny = action.equals("deny");
            IntentionRule web = new IntentionRule(
                    "web", "", "db", "", List.of(new IntentionPermission(action, notAdmin, null)), null, 9);
            Message http = rules(new Authorization(List.of(web), deny, PRINCIPALS, PROVIDERS)
                    .httpFilters()
                    .getLast());

            assertThat(Stream.of(Map.of("x-role", "admin"), Map.of("x-role", "guest"), Map.<String, String>of())
                            .map(headers -> decide(http, new Request(Origin.LOCAL, "web", "/", headers, Map.of()))))
                    .containsExactly(deny, !deny, false);
        }
    }

    @Test
    void longPermissionListsStaySmall() {
        for (int denyEvery : List.of(2, Integer.MAX_VALUE)) {
            List<IntentionPermission> permissions = IntStream.rangeClosed(1, 4096)
                    .mapToObj(i -> new IntentionPermission(
                            i % denyEvery == 0 ? "deny" : "allow",
                            new IntentionHTTPPermission("/p" + i, "", "", null, null),
                            null))
                    .toList();
            IntentionRule web = new IntentionRule("web", "", "db", "", permissions, null, 9);
            Message http = rules(new Authorization(List.of(web), false, PRINCIPALS, PROVIDERS)
                    .httpFilters()
                    .getLast());
            assertThat(http.toString().split("url_path", -1).length - 1).isEqualTo(denyEvery == 2 ? 13_312 : 4096);
        }
    }

    @Test
    void defaultAllowDeniesGatewayRequestsThatNameNoPeerService() {
        IntentionRule web = new IntentionRule("web", "peer", "db", "deny", List.of(), null, 9);
        Authorization authorization = new Authorization(List.of(web), true, PRINCIPALS, PROVIDERS);
        Message http = rules(authorization.httpFilters().getLast());
        String api = "Hash=1;URI=" + new SpiffeId.Service(PEER_DOMAIN, "dc2", "api").uri();
        assertThat(List.of(
                        api,
                        "",
                        api.replace(PEER_DOMAIN, DOMAIN),
                        api.replace("api", "%77eb"),
                        api.replace("Hash=1", "Subject=\"CN=x\\")))
                .filteredOn(header -> decide(
                        http,
                        new Request(Origin.GATEWAY, "", "/", Map.of("x-forwarded-client-cert", header), Map.of())))
                .containsExactly(api);
        assertThat(decide(
                        rules(authorization.networkFilter()), new Request(Origin.GATEWAY, "", "", Map.of(), Map.of())))
                .isFalse();
    }

    @Test
    void wildcardDenyCoversIdentitiesThatAreNotServices() {
        IntentionRule all = new IntentionRule("*", "", "db", "deny", List.of(), null, 8);
        Authorization authorization =
                new Authorization(List.of(all), true, new Principals(DOMAIN, List.of()), PROVIDERS);
        for (Message filter : List.of(
                authorization.networkFilter(), authorization.httpFilters().getLast())) {
            assertThat(List.of(Origin.AGENT, Origin.GATEWAY))
                    .noneMatch(origin -> decide(rules(filter), new Request(origin, "n1", "/", Map.of(), Map.of())));
        }
    }

    @Test
    void wildcardDenyCoversAPeerWhoseTrustBundleHasNotArrived() {
        List<IntentionRule> rules = List.of(
                new IntentionRule("*", "", "db", "allow", List.of(), null, 8),
                new IntentionRule("*", "", "*", "deny", List.of(), null, 5));
        Message http = rules(new Authorization(rules, true, new Principals(DOMAIN, List.of()), PROVIDERS)
                .httpFilters()
                .getLast());

        assertThat(List.of(Origin.LOCAL, Origin.GATEWAY))
                .filteredOn(origin -> decide(http, new Request(origin, "web", "/", Map.of(), Map.of())))
                .containsExactly(Origin.LOCAL);
    }

    @Test
    void defaultAllowAdmitsOtherNamespacesUnlessTheirPeerIsRestricted() {
        Request direct = new Request(Origin.NAMESPACE, "web", "/", Map.of(), Map.of());
        Request forwarded = new Request(
                Origin.GATEWAY, "", "/", Map.of("x-forwarded-client-cert", "Hash=1;URI=" + spiffeId(direct)), Map.of());
        for (String peer : List.of("", "untrusted", "peer")) {
            IntentionRule deny = new IntentionRule("*", peer, "db", "deny", List.of(), null, 8);
            Authorization authorization = new Authorization(List.of(deny), true, PRINCIPALS, PROVIDERS);
            Message http = rules(authorization.httpFilters().getLast());
            assertThat(List.of(
                            decide(rules(authorization.networkFilter()), direct),
                            decide(http, direct),
                            decide(http, forwarded)))
                    .containsOnly(peer.equals("untrusted"));
        }
    }

    // The intention model.

    private static boolean allows(IntentionRule rule, Request request, boolean defaultAllow) {
        if (!hasToken(rule.jwt(), request)) {
            return false;
        }
        if (rule.permissions().isEmpty()) {
            return rule.action().equals("allow");
        }
        return rule.permissions().stream()
                .filter(permission ->
                        applies(permission.http(), permission.action().equals("deny"), request))
                .findFirst()
                .map(permission -> permission.action().equals("allow") && hasToken(permission.jwt(), request))
                .orElse(defaultAllow);
    }

    private static boolean hasToken(IntentionJWTRequirement jwt, Request request) {
        return jwt == null
                || jwt.providers().stream()
                        .anyMatch(provider -> request.roles().containsKey(provider.name())
                                && provider.verifyClaims().stream()
                                        .allMatch(claim -> claim.value()
                                                .equals(request.roles().get(provider.name()))));
    }

    private static boolean applies(IntentionHTTPPermission http, boolean deny, Request request) {
        return (http.pathExact().isEmpty() || request.path().equals(http.pathExact()))
                && request.path().startsWith(http.pathPrefix())
                && (http.pathRegex().isEmpty() || request.path().matches(http.pathRegex()))
                && (http.methods().isEmpty()
                        || http.methods().contains(request.headers().get(":method")))
                && http.header().stream()
                        .allMatch(header ->
                                applies(header, deny, request.headers().get(header.name())));
    }

    private static boolean applies(IntentionHTTPHeaderPermission header, boolean deny, String value) {
        if (header.present()) {
            return (value != null) != header.invert();
        }
        if (value == null) {
            return deny && header.invert();
        }
        String text = header.ignoreCase() ? value.toLowerCase(Locale.ROOT) : value;
        boolean matches = (header.exact().isEmpty() || text.equals(header.exact()))
                && text.startsWith(header.prefix())
                && text.endsWith(header.suffix())
                && text.contains(header.contains())
                && (header.regex().isEmpty() || value.matches(header.regex()));
        return matches != header.invert();
    }

    // Envoy's RBAC engine.

    private static Message rules(Message filter) {
        return filter.message("typed_config.rules")
                .encode("envoy.config.rbac.v3.RBAC")
                .decode();
    }

    private static boolean decide(Message rbac, Request request) {
        boolean matched = Recordings.object(rbac.get("policies")).values().stream()
                .map(Message.class::cast)
                .anyMatch(policy -> anyHolds(policy.messages("principals"), request)
                        && anyHolds(policy.messages("permissions"), request));
        return matched != rbac.string("action").equals("DENY");
    }

    private static boolean anyHolds(List<Message> rules, Request request) {
        return rules.stream().anyMatch(rule -> holds(rule, request));
    }

    private static boolean holds(Message rule, Request request) {
        String kind = rule.fields().keySet().iterator().next();
        if (kind.equals("any")) {
            return true;
        }
        Message body = rule.message(kind);
        String operands = kind.endsWith("ids") ? "ids" : "rules";
        return switch (kind) {
            case "and_ids", "and_rules" -> body.messages(operands).stream().allMatch(r -> holds(r, request));
            case "or_ids", "or_rules" -> anyHolds(body.messages(operands), request);
            case "not_id", "not_rule" -> !holds(body, request);
            case "authenticated" -> matches(body.message("principal_name"), spiffeId(request));
            case "url_path" -> matches(body.message("path"), request.path());
            case "header" -> headerMatches(body, request.headers().get(body.string("name")));
            case "metadata" -> metadataMatches(body, request);
            default -> throw new AssertionError(rule);
        };
    }

    private static boolean headerMatches(Message matcher, String value) {
        boolean invert = matcher.get("invert_match") != null;
        return matcher.get("present_match") != null
                ? (value != null) != invert
                : value != null && matches(matcher.message("string_match"), value) != invert;
    }

    private static boolean metadataMatches(Message matcher, Request request) {
        Map<String, String> metadata = new HashMap<>();
        request.roles().forEach((provider, role) -> {
            metadata.put("jwt_payload_" + provider, "");
            metadata.put("jwt_payload_" + provider + "/iss", "issuer");
            metadata.put("jwt_payload_" + provider + "/perms/role", role);
        });
        String value = metadata.get(
                matcher.messages("path").stream().map(key -> key.string("key")).collect(Collectors.joining("/")));
        return value != null
                && (matcher.get("value.present_match") != null
                        || matches(matcher.message("value.string_match"), value));
    }

    private static boolean matches(Message matcher, String value) {
        if (matcher.get("safe_regex") != null) {
            return value.matches(matcher.string("safe_regex.regex"));
        }
        String text = matcher.get("ignore_case") == null ? value : value.toLowerCase(Locale.ROOT);
        return (matcher.get("exact") == null || text.equals(matcher.string("exact")))
                && text.startsWith(matcher.string("prefix"))
                && text.endsWith(matcher.string("suffix"))
                && text.contains(matcher.string("contains"));
    }

    private static String spiffeId(Request request) {
        return switch (request.origin()) {
            case LOCAL -> new SpiffeId.Service(DOMAIN, "dc2", request.client()).uri();
            case PEER -> new SpiffeId.Service(PEER_DOMAIN, "dc2", request.client()).uri();
            case NAMESPACE -> new SpiffeId.Service(PEER_DOMAIN, "default", "team", "dc2", request.client()).uri();
            case AGENT -> new SpiffeId.Agent(DOMAIN, "dc1", request.client()).uri();
            case GATEWAY -> new SpiffeId.MeshGateway(DOMAIN, "dc1").uri();
        };
    }

    // Generators.

    private List<IntentionRule> intentions() {
        List<IntentionRule> rules = new ArrayList<>();
        for (String destination : List.of("db", "*")) {
            IntentionJWTRequirement jwt = jwt();
            for (String source : Lists.concat(CLIENTS, List.of("*"))) {
                for (String peer : List.of("peer", "untrusted", "")) {
                    if (random.nextInt(3) == 0) {
                        List<IntentionPermission> permissions = destination.equals("*")
                                ? List.of()
                                : some(random.nextInt(8) == 0 ? 24 : 3, this::permission);
                        rules.add(new IntentionRule(
                                source, peer, destination, permissions.isEmpty() ? action() : "", permissions, jwt, 0));
                    }
                }
            }
        }
        return rules;
    }

    private IntentionPermission permission() {
        int path = random.nextInt(4);
        IntentionHTTPPermission http = new IntentionHTTPPermission(
                path == 0 ? pick(PATHS) : "",
                path == 1 ? pick(PATHS) : "",
                path == 2 ? "/[ab]" : "",
                some(1, this::header),
                some(2, () -> pick(METHODS)));
        return new IntentionPermission(action(), http, jwt());
    }

    private IntentionHTTPHeaderPermission header() {
        int kind = random.nextInt(6);
        List<String> patterns =
                IntStream.range(0, 5).mapToObj(i -> i == kind ? "x" : "").toList();
        return new IntentionHTTPHeaderPermission(
                "h",
                kind == 5,
                patterns.get(0),
                patterns.get(1),
                patterns.get(2),
                patterns.get(3),
                patterns.get(4),
                random.nextBoolean(),
                kind < 4 && random.nextBoolean());
    }

    private IntentionJWTRequirement jwt() {
        List<IntentionJWTProvider> providers = some(
                2,
                () -> new IntentionJWTProvider(
                        pick(List.of("one", "two", "deleted")),
                        some(1, () -> new IntentionJWTClaimVerification(List.of("perms", "role"), "admin"))));
        return providers.isEmpty() || random.nextBoolean() ? null : new IntentionJWTRequirement(providers);
    }

    private Request request() {
        Map<String, String> headers = new HashMap<>(Map.of(":method", pick(METHODS)));
        some(1, () -> pick(VALUES)).forEach(value -> headers.put("h", value));
        Map<String, String> roles = new HashMap<>();
        some(3, () -> pick(List.of("one", "two"))).forEach(name -> roles.put(name, pick(List.of("admin", "guest"))));
        Origin origin = pick(List.of(Origin.LOCAL, Origin.PEER, Origin.GATEWAY));
        String client = pick(CLIENTS);
        // A client that connects directly can put any identity in the header.
        String forwarded = origin == Origin.GATEWAY ? client : pick(CLIENTS);
        headers.put(
                "x-forwarded-client-cert",
                "Hash=1;URI=" + new SpiffeId.Service(PEER_DOMAIN, "dc2", forwarded).uri()
                        + pick(List.of(
                                "",
                                ";DNS=a.example",
                                ";DNS=x;URI=" + new SpiffeId.Service(PEER_DOMAIN, "dc2", "web").uri()))
                        + ",Hash=2;URI=x");
        return new Request(origin, client, pick(PATHS), headers, roles);
    }

    private String action() {
        return pick(List.of("allow", "deny"));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private <T> List<T> some(int max, Supplier<T> element) {
        return Stream.generate(element).limit(random.nextInt(max + 1)).toList();
    }

    private static JWTProviderConfigEntry provider(String name, String issuer) {
        return (JWTProviderConfigEntry) EntryReader.read(Map.of(
                "Kind",
                "jwt-provider",
                "Name",
                name,
                "Issuer",
                issuer,
                "JSONWebKeySet",
                Map.of("Local", Map.of("Filename", "keys.json"))));
    }
}
