package dev.praetor.model.acl.rule;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.hcl.HclBlocks;
import dev.praetor.base.hcl.HclException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses policy rules. Validates them in Consul's order, because only the first error is reported. Not thread-safe. */
final class RulesReader {

    /** The unnamed resources that are validated last. {@code acl} is validated first. */
    private static final List<Resource> LAST =
            List.of(Resource.KEYRING, Resource.OPERATOR, Resource.MESH, Resource.PEERING);

    private final Map<String, Object> tree;
    private final List<Rule> rules = new ArrayList<>();
    private final RuleWarnings warnings = new RuleWarnings();

    private RulesReader(Map<String, Object> tree) {
        this.tree = tree;
    }

    static RuleSet read(String text) throws RulesException {
        RulesReader reader = new RulesReader(parse(text));
        reader.readScalar(Resource.ACL);
        for (BlockKind kind : BlockKind.ALL) {
            reader.readBlocks(kind);
        }
        for (Resource resource : LAST) {
            reader.readScalar(resource);
        }
        reader.findUnknownRules();
        return new RuleSet(reader.rules, reader.warnings.messages());
    }

    private void findUnknownRules() {
        for (String key : tree.keySet()) {
            boolean known = key.equalsIgnoreCase(Resource.ACL.text())
                    || LAST.stream().anyMatch(resource -> key.equalsIgnoreCase(resource.text()))
                    || BlockKind.ALL.stream().anyMatch(kind -> key.equalsIgnoreCase(kind.key()));
            if (!known) {
                warnings.unknownRule(key);
            }
        }
    }

    private static Map<String, Object> parse(String text) throws RulesException {
        Map<String, Object> tree;
        try {
            tree = Hcl.parse(text.getBytes(StandardCharsets.UTF_8));
        } catch (HclException error) {
            throw parseError(error.text());
        }
        String repeated = RepeatedArgument.find(text);
        if (repeated != null) {
            throw parseError(repeated);
        }
        return tree;
    }

    private static RulesException parseError(String error) {
        return new RulesException("Failed to parse ACL rules: " + error);
    }

    private void readScalar(Resource resource) throws RulesException {
        String policy = field(tree, resource.text(), "root");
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
        } else {
            warnings.ignoredLevel(resource, policy, level);
        }
    }

    private void readBlocks(BlockKind kind) throws RulesException {
        for (Object value : values(tree, kind.key())) {
            if (value instanceof HclBlocks blocks) {
                for (Map<String, Object> block : blocks) {
                    for (Map.Entry<String, Object> named : block.entrySet()) {
                        readNamed(kind, named.getKey(), named.getValue());
                    }
                }
            } else if (!value.equals(List.of())) {
                throw parseError("root." + kind.key() + ": unknown slice type: " + typeName(value));
            }
        }
    }

    /** A value without braces is treated as a block of its own, named after its key. */
    private void readNamed(BlockKind kind, String name, Object value) throws RulesException {
        List<Map<String, Object>> bodies = value instanceof HclBlocks blocks ? blocks : List.of(Map.of(name, value));
        if (!(value instanceof HclBlocks)) {
            warnings.missingName(kind, name);
        }
        for (Map<String, Object> body : bodies) {
            readBody(kind, name, body);
        }
    }

    private void readBody(BlockKind kind, String name, Map<String, Object> body) throws RulesException {
        for (String field : body.keySet()) {
            boolean known = field.equalsIgnoreCase("policy")
                    || (kind.resource() == Resource.SERVICE && field.equalsIgnoreCase("intentions"));
            if (!known) {
                warnings.unknownField(kind, name, field);
            }
        }
        String path = "root." + kind.key() + "." + name;
        String policy = field(body, "policy", path);
        String intentions = kind.resource() == Resource.SERVICE ? field(body, "intentions", path) : "";
        Level level = level(policy, kind.resource() == Resource.KEY);
        if (level == null) {
            throw new RulesException(
                    "Invalid " + kind.key() + " policy: " + kind.toGoLiteral(name, policy, intentions));
        }
        rules.add(new Rule(kind.resource(), kind.isPrefix(), name, level));
        if (intentions.isEmpty()) {
            return;
        }
        Level intentionLevel = level(intentions, false);
        if (intentionLevel == null) {
            throw new RulesException(
                    "Invalid " + kind.key() + " intentions policy: " + kind.toGoLiteral(name, policy, intentions));
        }
        rules.add(new Rule(Resource.INTENTION, kind.isPrefix(), name, intentionLevel));
    }

    private static @Nullable Level level(String text, boolean mayBeList) {
        Level level = Level.of(text);
        return level == Level.LIST && !mayBeList ? null : level;
    }

    /** Returns a field's value, or an empty string. If several keys differ only in case, the last one wins. */
    private static String field(Map<String, Object> fields, String key, String path) throws RulesException {
        String text = "";
        for (Object value : values(fields, key)) {
            if (!(value instanceof String || value instanceof Long)) {
                throw parseError(path + "." + key + ": unknown type for string " + typeName(value));
            }
            text = value.toString();
        }
        return text;
    }

    /** Returns the values for a key, ignoring case. */
    private static List<Object> values(Map<String, Object> fields, String key) {
        return fields.entrySet().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(key))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns the Go type name that Consul's errors use for a value. */
    private static String typeName(Object value) {
        return switch (value) {
            case HclBlocks blocks -> "*ast.ObjectList";
            case List<?> list -> "*ast.ListType";
            default -> "*ast.LiteralType";
        };
    }
}
