package dev.praetor.model.acl.rule;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.hcl.HclException;
import dev.praetor.base.hcl.HclItem;
import dev.praetor.base.text.Spelling;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses policy rules. Validates them in Consul's order, because only the first error is reported. Not thread-safe. */
final class RulesReader {

    private static final String PARSE_ERROR = "Failed to parse ACL rules: ";

    /** The unnamed resources that are validated last. {@code acl} is validated first. */
    private static final List<Resource> LAST =
            List.of(Resource.KEYRING, Resource.OPERATOR, Resource.MESH, Resource.PEERING);

    private static final List<String> KEYWORDS = Stream.concat(
                    Stream.concat(Stream.of(Resource.ACL), LAST.stream()).map(Resource::text),
                    BlockKind.ALL.stream().map(BlockKind::key))
            .toList();

    private final List<HclItem> items;
    private final List<Rule> rules = new ArrayList<>();
    private final RuleWarnings warnings = new RuleWarnings();
    private boolean mixedCase;

    private RulesReader(List<HclItem> items) {
        this.items = items;
    }

    /** Rejects the syntax that is tolerated only in stored rules. */
    static void requireWellFormed(String text) throws RulesException {
        try {
            Hcl.parse(text.getBytes(StandardCharsets.UTF_8));
        } catch (HclException error) {
            throw parseError(error.text());
        }
        String repeated = RepeatedArgument.find(text);
        if (repeated != null) {
            throw parseError(repeated);
        }
    }

    static RuleSet read(String text) throws RulesException {
        RulesReader reader = new RulesReader(parse(text));
        reader.readKnownRules();
        reader.findUnknownRules();
        return new RuleSet(reader.rules, reader.warnings.messages(), reader.warnings.restriction(), reader.mixedCase);
    }

    private void readKnownRules() throws RulesException {
        readScalar(Resource.ACL);
        for (BlockKind kind : BlockKind.ALL) {
            readBlocks(kind);
        }
        for (Resource resource : LAST) {
            readScalar(resource);
        }
    }

    private void findUnknownRules() {
        List<HclItem> unknown =
                items.stream().filter(item -> !isRule(item.key())).toList();
        List<HclItem> nested =
                unknown.stream().flatMap(RulesReader::nestedRules).toList();
        boolean narrows = !nested.isEmpty() && wouldNarrow(nested);
        byKey(unknown)
                .forEach((key, same) -> warnings.unknownRule(
                        key,
                        hasDeny(same)
                                || (narrows
                                        && same.stream()
                                                .anyMatch(item -> nestedRules(item)
                                                        .findAny()
                                                        .isPresent()))));
    }

    private static boolean isRule(String key) {
        return KEYWORDS.stream().anyMatch(key::equalsIgnoreCase);
    }

    /**
     * Returns the rule that an item misspells, or the rules inside it, as in Consul Enterprise's {@code partition} and
     * {@code namespace} blocks.
     */
    private static Stream<HclItem> nestedRules(HclItem item) {
        String intended = Spelling.nearest(item.key(), KEYWORDS);
        if (intended != null) {
            List<String> keys = new ArrayList<>(item.keys());
            keys.set(0, intended);
            return Stream.of(new HclItem(keys, item.value()));
        }
        for (int i = 1; i < item.keys().size(); i++) {
            if (isRule(item.keys().get(i))) {
                return Stream.of(new HclItem(item.keys().subList(i, item.keys().size()), item.value()));
            }
        }
        return item.value() instanceof HclItem.Body body
                ? body.items().stream().flatMap(RulesReader::nestedRules)
                : Stream.empty();
    }

    /** Returns whether ignored rules would take away part of the policy's own grants, as a read below a write does. */
    private boolean wouldNarrow(List<HclItem> ignored) {
        RulesReader reader = new RulesReader(ignored);
        try {
            reader.readKnownRules();
        } catch (RulesException invalid) {
            return false;
        }
        return wouldNarrowWith(reader.rules);
    }

    private boolean wouldNarrowWith(List<Rule> ignored) {
        RuleSet own = new RuleSet(rules, List.of(), "", mixedCase);
        return !Authorizer.of(List.of(own), false)
                .isWithin(Authorizer.of(List.of(own, new RuleSet(ignored, List.of(), "", true)), false));
    }

    private static boolean hasDeny(List<HclItem> items) {
        return items.stream().map(HclItem::value).anyMatch(RulesReader::hasDeny);
    }

    private static boolean hasDeny(HclItem.Value value) {
        return switch (value) {
            case HclItem.Text(String text) -> Level.of(text) == Level.DENY;
            case HclItem.Body(List<HclItem> inner) -> hasDeny(inner);
            case HclItem.Elements(List<HclItem.Value> values) -> values.stream().anyMatch(RulesReader::hasDeny);
            case HclItem.OtherLiteral _ -> false;
        };
    }

    private static List<HclItem> parse(String text) throws RulesException {
        try {
            return Hcl.parseStored(text.getBytes(StandardCharsets.UTF_8));
        } catch (HclException error) {
            throw new RulesException(PARSE_ERROR + error.text(), error.isOverLimit());
        }
    }

    private static RulesException parseError(String error) {
        return new RulesException(PARSE_ERROR + error);
    }

    private void readScalar(Resource resource) throws RulesException {
        String policy = field(items, resource.text(), "root");
        if (policy.isEmpty()) {
            return;
        }
        Level level = level(policy, false);
        if (level == null) {
            throw new RulesException("Invalid " + resource.text() + " policy: " + GoQuote.quote(policy));
        }
        // Consul accepts a level that is not in lowercase, but ignores it. Honor a deny anyway.
        if (level == Level.DENY || policy.equals(level.text())) {
            rules.add(Rule.ofAll(resource, level));
            mixedCase |= !policy.equals(level.text());
        } else {
            warnings.ignoredLevel(resource, policy, level, wouldNarrowWith(List.of(Rule.ofAll(resource, level))));
        }
    }

    private void readBlocks(BlockKind kind) throws RulesException {
        for (HclItem item : withKey(items, kind.key())) {
            if (item.keys().size() > 1) {
                readNamed(kind, item.withoutFirstKey());
            } else if (item.value() instanceof HclItem.Body body) {
                for (HclItem named : body.items()) {
                    readNamed(kind, named);
                }
            } else if (!item.value().equals(new HclItem.Elements(List.of()))) {
                throw parseError("root." + kind.key() + ": unknown slice type: " + typeName(item));
            }
        }
    }

    /**
     * The first key is the name. A second key is a nested block, but Consul ignores further keys if there are three or
     * more. A value without braces is treated as a block of its own, named after its key.
     */
    private void readNamed(BlockKind kind, HclItem item) throws RulesException {
        if (item.keys().size() == 2) {
            readBody(kind, item.key(), List.of(item.withoutFirstKey()));
        } else if (item.value() instanceof HclItem.Body body) {
            readBody(kind, item.key(), body.items());
        } else {
            warnings.missingName(kind, item.key(), hasDeny(item.value()));
            readBody(kind, item.key(), List.of(item));
        }
    }

    private void readBody(BlockKind kind, String name, List<HclItem> body) throws RulesException {
        byKey(body).forEach((field, same) -> {
            boolean known = field.equalsIgnoreCase("policy")
                    || (kind.resource() == Resource.SERVICE && field.equalsIgnoreCase("intentions"));
            if (!known) {
                warnings.unknownField(kind, name, field, hasDeny(same));
            }
        });
        String path = "root." + kind.key() + "." + name;
        String policy = field(body, "policy", path);
        String intentions = kind.resource() == Resource.SERVICE ? field(body, "intentions", path) : "";
        Level level = level(policy, kind.resource() == Resource.KEY);
        if (level == null) {
            throw new RulesException(
                    "Invalid " + kind.key() + " policy: " + kind.toGoLiteral(name, policy, intentions));
        }
        add(kind.resource(), kind, name, level, policy);
        if (intentions.isEmpty()) {
            return;
        }
        Level intentionLevel = level(intentions, false);
        if (intentionLevel == null) {
            throw new RulesException(
                    "Invalid " + kind.key() + " intentions policy: " + kind.toGoLiteral(name, policy, intentions));
        }
        add(Resource.INTENTION, kind, name, intentionLevel, intentions);
    }

    private void add(Resource resource, BlockKind kind, String name, Level level, String written) {
        boolean lowercase = written.equals(level.text());
        mixedCase |= !lowercase;
        rules.add(new Rule(resource, kind.isPrefix(), name, level, !lowercase && level != Level.DENY));
    }

    private static @Nullable Level level(String text, boolean mayBeList) {
        Level level = Level.of(text);
        return level == Level.LIST && !mayBeList ? null : level;
    }

    /** Returns a field's value, or an empty string. If the key is repeated, in any case, the last value wins. */
    private String field(List<HclItem> fields, String key, String path) throws RulesException {
        String text = "";
        for (HclItem item : withKey(fields, key)) {
            if (!(item.value() instanceof HclItem.Text value)) {
                throw parseError(path + "." + key + ": unknown type for string " + typeName(item));
            }
            if (Level.of(text) == Level.DENY && !hasDeny(value)) {
                warnings.overriddenDeny(path + "." + key);
            }
            text = value.text();
        }
        return text;
    }

    private static List<HclItem> withKey(List<HclItem> fields, String key) {
        return fields.stream().filter(item -> item.key().equalsIgnoreCase(key)).toList();
    }

    private static Map<String, List<HclItem>> byKey(List<HclItem> fields) {
        return fields.stream().collect(Collectors.groupingBy(HclItem::key, LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns the Go type name that Consul's errors use for an item's value. */
    private static String typeName(HclItem item) {
        return switch (item.value()) {
            case HclItem.Body _ -> "*ast.ObjectList";
            case HclItem.Elements _ -> "*ast.ListType";
            default -> "*ast.LiteralType";
        };
    }
}
