package dev.praetor.base.hcl;

import java.util.List;

/**
 * An assignment or a block as it was written: {@code a = 1} has one key, and <code>a "b" { }</code> has two.
 *
 * @param keys at least one
 */
public record HclItem(List<String> keys, Value value) {

    /** The part after the keys. */
    public sealed interface Value {}

    /** A string, a heredoc, or an integer in its original spelling. */
    public record Text(String text) implements Value {}

    /** A boolean or a floating-point number. */
    public record OtherLiteral() implements Value {}

    /** Items in braces, in order and with any repeats. */
    public record Body(List<HclItem> items) implements Value {}

    /** Values in brackets. */
    public record Elements(List<Value> values) implements Value {}

    public String key() {
        return keys.getFirst();
    }

    /** Returns the item without its first key, which must not be the only one. */
    public HclItem withoutFirstKey() {
        return new HclItem(keys.subList(1, keys.size()), value);
    }

    static List<HclItem> of(List<Node.Item> items) {
        return items.stream()
                .map(item ->
                        new HclItem(item.keys().stream().map(LiteralValue::text).toList(), valueOf(item.value())))
                .toList();
    }

    private static Value valueOf(Node node) {
        return switch (node) {
            case Node.Braces braces -> new Body(of(braces.items()));
            case Node.ListNode list ->
                new Elements(list.elements().stream().map(HclItem::valueOf).toList());
            case Node.Literal(Token token)
            when token.kind() != TokenKind.FLOAT && token.kind() != TokenKind.BOOL ->
                new Text(LiteralValue.text(token));
            default -> new OtherLiteral();
        };
    }
}
