package dev.praetor.interop.xds;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Random intentions, and the decisions that the manual promises for them. It shares no code with the product.
 *
 * @param entries the {@code service-intentions} entries by destination, including {@code *}
 */
record IntentionModel(Map<String, Entry> entries, boolean defaultAllow, boolean mergeSlashes) {
    static final String PEER = "west";
    static final String NOT_EXPORTED = "private";
    static final List<String> NAMES = List.of("web", "web_V2", "a.b", "axb");

    private static final List<String> METHODS = List.of("GET", "DELETE");
    private static final List<String> PATHS = List.of("/", "/admin", "/admin/keys", "/public");
    private static final List<String> REGEXES = List.of("/[a-z]+", "/admin(/.*)?", ".*/keys");

    enum Origin {
        LOCAL,
        PEER,
        /** A client agent with a certificate of the local CA. */
        AGENT,
        /** No certificate, or one of the peer's CA that is not exactly one canonical identity. */
        INVALID
    }

    enum Token {
        NONE,
        EXPIRED,
        GUEST,
        ADMIN
    }

    enum Kind {
        HTTP,
        TCP,
        /** A TCP service that sends first, to a caller that never sends. */
        FEED,
        /** A mesh gateway that terminates the TLS of peers. */
        PEERED_HTTP,
        /** An ingress or API gateway, which calls under its own name. */
        EDGE,
        BUILT_IN,
        AUTHORIZE
    }

    /** An inbound path to a service. */
    record Entrance(String name, Kind kind, String service, int port, String serverName) {}

    record Caller(Origin origin, String name, List<String> uris, List<String> dnsNames) {}

    /** @param spelling the path as it is sent */
    record Request(String method, String path, String spelling, boolean debugHeader, Token token) {
        static Request generate(Random random) {
            String path = pick(random, PATHS);
            List<String> spellings = List.of(
                    path,
                    path + "?/public",
                    "/public/.." + path,
                    "/admin/%2e%2e" + path,
                    "/." + path,
                    path.replace("/keys", "//keys"),
                    path.replace("/keys", "%2Fkeys"),
                    path.replace("/admin/", "//admin/"),
                    path.replace("i", "%69"));
            return new Request(
                    pick(random, METHODS),
                    path,
                    pick(random, spellings),
                    random.nextBoolean(),
                    pick(random, List.of(Token.values())));
        }
    }

    record Permission(
            boolean allow, String match, String path, List<String> methods, boolean debugHeader, boolean admin) {}

    record Source(String name, boolean peer, boolean allow, List<Permission> permissions) {}

    record Entry(List<Source> sources, boolean jwt) {}

    boolean allows(Entrance entrance, Caller caller, Request request) {
        if (!accepts(entrance, caller)) {
            return false;
        }
        boolean http = List.of(Kind.HTTP, Kind.PEERED_HTTP, Kind.EDGE).contains(entrance.kind());
        for (Entry entry : List.of(entries.get(entrance.service()), entries.get("*"))) {
            for (String name : List.of(caller.name(), "*")) {
                for (Source source : entry.sources()) {
                    if (source.name().equals(name) && source.peer() == (caller.origin() == Origin.PEER)) {
                        return http && caller.origin() != Origin.AGENT
                                ? allows(entry, source, request)
                                : admits(entry, source);
                    }
                }
            }
        }
        return defaultAllow && (caller.origin() != Origin.PEER || wildcardsAdmitPeer(entrance, http, request));
    }

    /** A local wildcard that denies comes first, and then one with permissions or a JWT requirement. */
    private boolean wildcardsAdmitPeer(Entrance entrance, boolean http, Request request) {
        List<Boolean> verdicts = new ArrayList<>();
        for (Entry entry : List.of(entries.get(entrance.service()), entries.get("*"))) {
            for (Source source : entry.sources()) {
                if (source.name().equals("*") && !source.peer() && !admits(entry, source)) {
                    if (!source.allow() && source.permissions().isEmpty()) {
                        return false;
                    }
                    verdicts.add(http && allows(entry, source, request));
                }
            }
        }
        return verdicts.isEmpty() || verdicts.getFirst();
    }

    private static boolean admits(Entry entry, Source source) {
        return source.allow() && source.permissions().isEmpty() && !entry.jwt();
    }

    private boolean allows(Entry entry, Source source, Request request) {
        if (entry.jwt() && request.token() != Token.GUEST && request.token() != Token.ADMIN) {
            return false;
        }
        boolean kept = request.spelling().contains("%2F") || (request.spelling().contains("//") && !mergeSlashes);
        for (Permission permission : source.permissions()) {
            boolean onPath = matches(permission, kept ? request.spelling() : request.path())
                    || (!permission.allow() && matches(permission, request.path()));
            if (onPath
                    && permission.methods().contains(request.method())
                    && (request.debugHeader() || !permission.debugHeader())) {
                return permission.allow() && (request.token() == Token.ADMIN || !permission.admin());
            }
        }
        return source.permissions().isEmpty() ? source.allow() : defaultAllow;
    }

    private static boolean matches(Permission permission, String path) {
        return switch (permission.match()) {
            case "PathExact" -> path.equals(permission.path());
            case "PathPrefix" -> path.startsWith(permission.path());
            default -> path.matches(permission.path());
        };
    }

    /** Returns whether any intention could let this kind of caller in. */
    private boolean accepts(Entrance entrance, Caller caller) {
        Kind kind = entrance.kind();
        boolean exported = !entrance.service().equals(NOT_EXPORTED);
        return switch (caller.origin()) {
            case LOCAL -> kind != Kind.PEERED_HTTP;
            case PEER ->
                kind == Kind.TCP
                        || kind == Kind.FEED
                        || (kind == Kind.HTTP && exported && defaultAllow)
                        || (kind == Kind.PEERED_HTTP && !caller.name().matches(".*[,;].*"));
            case AGENT -> defaultAllow && !exported;
            case INVALID -> false;
        };
    }

    /** Services whose names end in {@code tcp} get no permissions. */
    static IntentionModel generate(Random random, List<String> services, boolean defaultAllow) {
        Map<String, Entry> entries = new TreeMap<>(Map.of("*", entry(random, false)));
        services.forEach(service -> entries.put(service, entry(random, !service.endsWith("tcp"))));
        return new IntentionModel(entries, defaultAllow, random.nextBoolean());
    }

    private static Entry entry(Random random, boolean http) {
        List<Source> sources = new ArrayList<>();
        for (String name :
                Stream.concat(NAMES.stream(), Stream.of("*", "ingress", "api")).toList()) {
            for (boolean peer : List.of(false, true)) {
                int count = http ? pick(random, List.of(0, 1, 3, 12)) : 0;
                sources.add(new Source(
                        name,
                        peer,
                        random.nextBoolean(),
                        Stream.generate(() -> permission(random)).limit(count).toList()));
            }
        }
        Collections.shuffle(sources, random);
        return new Entry(sources.subList(0, random.nextInt(3, sources.size())), random.nextInt(4) == 0);
    }

    private static Permission permission(Random random) {
        String match = pick(random, List.of("PathExact", "PathPrefix", "PathRegex"));
        return new Permission(
                random.nextBoolean(),
                match,
                pick(random, match.equals("PathRegex") ? REGEXES : PATHS),
                random.nextBoolean() ? METHODS : List.of(pick(random, METHODS)),
                random.nextInt(4) == 0,
                random.nextInt(5) == 0);
    }

    static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns the config entries as JSON trees. */
    List<Map<String, Object>> configEntries() {
        List<Map<String, Object>> trees = new ArrayList<>();
        entries.forEach((name, entry) -> {
            Map<String, Object> tree = new HashMap<>(Map.of("Kind", "service-intentions", "Name", name));
            tree.put(
                    "Sources",
                    entry.sources().stream().map(IntentionModel::tree).toList());
            tree.put("JWT", entry.jwt() ? jwt(List.of()) : null);
            trees.add(tree);
        });
        return trees;
    }

    private static Map<String, Object> tree(Source source) {
        Map<String, Object> tree = new HashMap<>(Map.of("Name", source.name(), "Peer", source.peer() ? PEER : ""));
        if (source.permissions().isEmpty()) {
            tree.put("Action", source.allow() ? "allow" : "deny");
        }
        tree.put(
                "Permissions",
                source.permissions().stream().map(IntentionModel::tree).toList());
        return tree;
    }

    private static Map<String, Object> tree(Permission permission) {
        List<?> headers = permission.debugHeader() ? List.of(Map.of("Name", "x-debug", "Exact", "1")) : List.of();
        Map<String, Object> tree = new HashMap<>(Map.of("Action", permission.allow() ? "allow" : "deny"));
        tree.put(
                "HTTP",
                Map.of(permission.match(), permission.path(), "Methods", permission.methods(), "Header", headers));
        tree.put("JWT", permission.admin() ? jwt(List.of(Map.of("Path", List.of("role"), "Value", "ADMIN"))) : null);
        return tree;
    }

    private static Map<String, Object> jwt(List<?> claims) {
        return Map.of("Providers", List.of(Map.of("Name", "idp", "VerifyClaims", claims)));
    }
}
