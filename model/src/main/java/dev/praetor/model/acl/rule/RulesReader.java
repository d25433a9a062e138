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

/** Makes rules of a policy's text. Checks them in Consul's order, as its errors name the first fault. Used by one thread. */
final class RulesReader {

    /** Resources without names whose rule is checked after all others. That for {@code acl} is checked first. */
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
        } catch (HclException fault) {
            throw unreadable(fault.text());
        }
        String repeated = RepeatedArgument.find(text);
        if (repeated != null) {
            throw unreadable(repeated);
        }
        return tree;
    }

    private static RulesException unreadable(String fault) {
        return new RulesException("Failed to parse ACL rules: " + fault);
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
        // Consul takes such a level and does nothing with it. A denial is meant all the same.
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
                throw unreadable("root." + kind.key() + ": unknown slice type: " + typeName(value));
            }
        }
    }

    /** Without braces around it a value is taken as if it stood in braces of its own, under its key. */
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
            throw new RulesException("Invalid " + kind.key() + " policy: " + kind.print(name, policy, intentions));
        }
        rules.add(new Rule(kind.resource(), kind.isPrefix(), name, level));
        if (intentions.isEmpty()) {
            return;
        }
        Level ofIntentions = level(intentions, false);
        if (ofIntentions == null) {
            throw new RulesException(
                    "Invalid " + kind.key() + " intentions policy: " + kind.print(name, policy, intentions));
        }
        rules.add(new Rule(Resource.INTENTION, kind.isPrefix(), name, ofIntentions));
    }

    private static @Nullable Level level(String text, boolean mayBeList) {
        Level level = Level.of(text);
        return level == Level.LIST && !mayBeList ? null : level;
    }

    /** The text of a field, empty without one. Of several, whose keys differ in case, the last one counts. */
    private static String field(Map<String, Object> fields, String key, String path) throws RulesException {
        String text = "";
        for (Object value : values(fields, key)) {
            if (!(value instanceof String || value instanceof Long)) {
                throw unreadable(path + "." + key + ": unknown type for string " + typeName(value));
            }
            text = value.toString();
        }
        return text;
    }

    /** The values under a key, in any case. */
    private static List<Object> values(Map<String, Object> fields, String key) {
        return fields.entrySet().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(key))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** What Consul's errors call a value. */
    private static String typeName(Object value) {
        return switch (value) {
            case HclBlocks blocks -> "*ast.ObjectList";
            case List<?> list -> "*ast.ListType";
            default -> "*ast.LiteralType";
        };
    }
}
