package dev.praetor.server.admission;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.KeyRule;
import dev.praetor.state.tree.ArtEditor;
import dev.praetor.state.tree.ArtTree;
import java.util.ArrayList;
import java.util.List;

/** The setting {@code key_rules}, indexed so that a lookup does not depend on the number of rules. Immutable. */
public final class KeyRules {

    static final KeyRules NONE = new KeyRules(List.of());

    private final ArtTree<KeyRule> byPrefix;

    KeyRules(List<KeyRule> rules) {
        ArtEditor<KeyRule> editor = ArtTree.<KeyRule>empty().edit();
        rules.forEach(rule -> editor.put(rule.prefix().array(), rule));
        byPrefix = editor.freeze();
    }

    public boolean isEmpty() {
        return byPrefix.size() == 0;
    }

    /** Returns the rules, sorted by prefix. */
    public List<KeyRule> all() {
        return byPrefix.prefix(new byte[0]).toList();
    }

    /** Returns the rules that cover a key, shortest prefix first. */
    List<KeyRule> covering(Bytes key) {
        List<KeyRule> rules = new ArrayList<>();
        byPrefix.forEachPrefixOf(key.array(), rules::add);
        return rules;
    }

    /** Returns the rules that limit a key. All of them apply. */
    List<KeyRule> limiting(Bytes key) {
        List<KeyRule> rules = covering(key);
        rules.removeIf(rule -> rule.maxBytes() == 0);
        return rules;
    }

    /** Returns whether a key's value must have valid syntax. The longest prefix that says so or not decides. */
    public boolean validates(Bytes key) {
        for (KeyRule rule : covering(key).reversed()) {
            if (rule.validate() != null) {
                return rule.validate();
            }
        }
        return false;
    }
}
