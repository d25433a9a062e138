package dev.praetor.interop.golden;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Masks values that vary between runs: indexes, UUIDs, times, the agent's ports and scratch directory, versions and
 * random secrets. UUIDs are numbered by first appearance, so equal UUIDs stay equal. Owned by one replay.
 */
final class Masks {

    static final String MASKED = "<masked>";

    private static final Pattern UUID = Pattern.compile("[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");
    private static final Pattern TIME = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?( ?[+-]\\d{4} [A-Z]+|Z|[+-]\\d\\d:\\d\\d)?");
    private static final Pattern PLACEHOLDER = Pattern.compile("<[a-z]+(-\\d+)?>");
    private static final Pattern NUMBER = Pattern.compile("(?<=\": )\\d+");
    private static final Pattern DATE = Pattern.compile("\\w+, \\d\\d-\\w{3}-\\d\\d \\d\\d:\\d\\d:\\d\\d \\w+");
    private static final Pattern COMMAND_INDEX = Pattern.compile(
            "(\"?(?:Create|Modify) ?_?[Ii]ndex\"?:? *|^Index: +|^\\S+ +\\S{36} +\\S+ +(?:leader|follower) +\\S+ +\\d+"
                    + " +)\\d+",
            Pattern.MULTILINE);
    private static final Pattern COMMAND_HASH =
            Pattern.compile("((?:^|\"| )Hash\"?: +)(\"[^\"]+\"|[0-9a-f]{8,})", Pattern.MULTILINE);
    private static final Pattern INDEX_NAME = Pattern.compile(
            "CreateIndex|ModifyIndex|Index|LastIndex|RaftIndex|AppliedIndex|CommitIndex|LastLogIndex|JobModifyIndex|LTime|ExtraIndex");
    private static final Pattern SECRET_NAME = Pattern.compile(
            "Coord|Vec|Height|LastContact|StableSince|SerialNumber|CertPEM|PrivateKeyPEM|RootCert|SigningKeyID|Hash|ContentHash"
                    + "|NotBefore|NotAfter|ValidAfter|ValidBefore|RTT");

    private record Rule(Pattern pattern, String replacement) {
        Rule(String pattern, String replacement) {
            this(Pattern.compile(pattern, Pattern.DOTALL), replacement);
        }
    }

    /**
     * Removes details that clients cannot rely on: the version, Go internals in error messages, and the error positions
     * that only Praetor reports.
     */
    private static final List<Rule> RULES = List.of(
            new Rule("\\bv?1\\.(10\\.11|21\\.4)(-\\w+)?(\\+\\w+)?(:\\w*)?", "<version>"),
            new Rule(
                    "json: cannot unmarshal (\\w+)(?: \\S+)? into Go struct field \\S*?(\\w+) of type [^\"\\n]*",
                    "json: cannot unmarshal $1 into $2"),
            new Rule(
                    "json: cannot unmarshal (\\w+)(?: \\S+)? into Go value of type [^\"\\n]*",
                    "json: cannot unmarshal $1"),
            new Rule(" \\(line \\d+, column \\d+\\)", ""),
            new Rule("no match found, expected: [^\\n]*", "no match found, expected: <list>"),
            new Rule("dial tcp[^\\n)]*", "dial tcp <cause>"),
            new Rule("Failed to resolve [^\\n)]*", "Failed to resolve <cause>"),
            new Rule("-----BEGIN [A-Z ]*PRIVATE KEY-----.*?-----END [A-Z ]*PRIVATE KEY-----", "<private key>"));

    private final Map<String, Integer> ports;
    private final String directory;
    private final Map<String, String> uuids = new LinkedHashMap<>();

    Masks(Map<String, Integer> ports, String directory) {
        this.ports = ports;
        this.directory = directory;
    }

    String text(String text) {
        String masked = UUID.matcher(text).replaceAll(this::uuid);
        masked = TIME.matcher(masked).replaceAll("<time>");
        for (Rule rule : RULES) {
            masked = rule.pattern.matcher(masked).replaceAll(rule.replacement);
        }
        for (Map.Entry<String, Integer> port : ports.entrySet()) {
            masked = masked.replaceAll("\\b" + port.getValue() + "\\b", "<" + port.getKey() + ">");
        }
        return masked.replace(directory, "<dir>");
    }

    /** Masks command output, which needs extra patterns. */
    String commandOutput(String text) {
        String masked = DATE.matcher(text(text)).replaceAll("<time>");
        masked = COMMAND_INDEX.matcher(masked).replaceAll("$1<index>");
        return COMMAND_HASH.matcher(masked).replaceAll("$1<masked>");
    }

    /** Masks a JSON value. {@code name} is the field that contains it. */
    @Nullable
    Object json(@Nullable Object value, String name) {
        boolean secret = SECRET_NAME.matcher(name).matches();
        return switch (value) {
            case null -> null;
            case String string -> secret && !string.isEmpty() ? MASKED : text(string);
            case BigDecimal number -> number(number, name, secret);
            case List<?> list -> secret ? MASKED : list(list, name);
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> masked = new LinkedHashMap<>();
                map.forEach((key, item) -> masked.put(text((String) key), json(item, (String) key)));
                yield masked;
            }
            default -> value;
        };
    }

    /**
     * Sorts a list by the JSON encoding of its items, ignoring times, UUIDs and placeholders, and comparing number
     * fields numerically. Other values are returned unchanged.
     */
    static @Nullable Object sorted(@Nullable Object value) {
        if (!(value instanceof List<?> list)) {
            return value;
        }
        return list.stream()
                .map(item -> Map.entry(sortKey(Json.write(item)), new Object[] {item}))
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> entry.getValue()[0])
                .toList();
    }

    /** Sorts a list by the value at a path in each item. Items without that path come first. */
    static List<@Nullable Object> sorted(List<?> list, String path) {
        List<@Nullable Object> sorted = new ArrayList<>(list);
        sorted.sort(Comparator.comparing(item -> {
            try {
                return String.valueOf(Paths.get(item, path));
            } catch (IllegalArgumentException | IndexOutOfBoundsException none) {
                return "";
            }
        }));
        return sorted;
    }

    private static String sortKey(String text) {
        String masked = PLACEHOLDER
                .matcher(TIME.matcher(UUID.matcher(text).replaceAll("")).replaceAll(""))
                .replaceAll("");
        return NUMBER.matcher(masked)
                .replaceAll(match -> "0".repeat(Math.max(0, 20 - match.group().length())) + match.group());
    }

    private List<@Nullable Object> list(List<?> list, String name) {
        List<@Nullable Object> masked = new ArrayList<>();
        list.forEach(item -> masked.add(json(item, name)));
        return masked;
    }

    private Object number(BigDecimal number, String name, boolean secret) {
        if (INDEX_NAME.matcher(name).matches() && number.signum() > 0) {
            return "<index>";
        }
        if (secret || name.equals("Error") || name.equals("Adjustment")) {
            return MASKED;
        }
        for (Map.Entry<String, Integer> port : ports.entrySet()) {
            if (number.compareTo(BigDecimal.valueOf(port.getValue())) == 0) {
                return "<" + port.getKey() + ">";
            }
        }
        return number;
    }

    private String uuid(MatchResult match) {
        String uuid = match.group();
        if (uuid.startsWith("11111111-2222") || uuid.startsWith("00000000-0000")) {
            return uuid;
        }
        return uuids.computeIfAbsent(uuid, unseen -> "<uuid-" + (uuids.size() + 1) + ">");
    }
}
