package dev.praetor.server.admission;

import dev.praetor.base.Bytes;
import dev.praetor.base.syntax.Formats;
import dev.praetor.base.syntax.Syntax;
import dev.praetor.base.syntax.SyntaxError;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.KeyRule;
import dev.praetor.state.tree.ArtEditor;
import dev.praetor.state.tree.ArtTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The setting {@code key_rules}, indexed so that a lookup does not depend on the number of rules. Immutable. */
public final class KeyRules {

    static final KeyRules NONE = new KeyRules(List.of());

    private final ArtTree<KeyRule> byPrefix;

    /** By prefix, with the patterns of the enclosing rules. */
    private final Map<Bytes, Formats> formats = new HashMap<>();

    KeyRules(List<KeyRule> rules) {
        ArtEditor<KeyRule> editor = ArtTree.<KeyRule>empty().edit();
        rules.forEach(rule -> editor.put(rule.prefix().array(), rule));
        byPrefix = editor.freeze();
        for (KeyRule rule : all()) {
            List<KeyRule> covering = covering(rule.prefix());
            Formats enclosing = formatsOf(covering.subList(0, covering.size() - 1));
            formats.put(rule.prefix(), enclosing.with(rule.prefix().utf8(), rule.formats()));
        }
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

    /** Returns the format that a key's value must have. The longest prefix that sets {@code validate} decides. */
    public Syntax formatOf(Bytes key) {
        List<KeyRule> covering = covering(key);
        for (KeyRule rule : covering.reversed()) {
            if (rule.validate() != null) {
                Syntax syntax = rule.validate() ? formatsOf(covering).of(key.utf8()) : null;
                return syntax == null ? Syntax.NONE : syntax;
            }
        }
        return Syntax.NONE;
    }

    public boolean validates(Bytes key) {
        return formatOf(key) != Syntax.NONE;
    }

    /** Returns the first error in the value of a key that the rules {@linkplain #validates validate}. Slow. */
    public @Nullable SyntaxError check(DirEntry entry) {
        return formatsOf(covering(entry.key()))
                .check(entry.key().utf8(), KeyWrites.value(entry).array());
    }

    private Formats formatsOf(List<KeyRule> covering) {
        return covering.isEmpty()
                ? Formats.BY_EXTENSION
                : Objects.requireNonNull(formats.get(covering.getLast().prefix()));
    }
}
