package dev.praetor.envoy.type;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable tree in the shape of Envoy's JSON. Field names are checked when the tree is encoded.
 *
 * <p>A value is a {@code String} (also for enums), {@code Boolean}, {@code Number}, {@code Duration}, {@code Message},
 * {@link Encoded}, a {@code List} of values, or a {@code Map} with string keys for protobuf maps and structs. Lists and
 * maps must not change after they are passed in. A path is a field name, or several joined by dots. Building a
 * message charges the current {@link Meter}.
 */
public final class Message {

    /** A message without fields. Unlike an absent field, it is encoded. */
    public static final Message EMPTY = new Message(new TreeMap<>());

    static final String TYPE_KEY = "@type";
    static final String TYPE_URL_PREFIX = "type.googleapis.com/";

    private final SortedMap<String, Object> fields;

    /** Zero until it is computed. Messages are part of keys that are hashed for every proxy. */
    private int hash;

    Message(SortedMap<String, Object> fields) {
        this.fields = fields;
    }

    public static Message of(String path, @Nullable Object value) {
        return EMPTY.with(path, value);
    }

    /** Returns a message with the members of a JSON object. Nested objects remain maps, and nulls are dropped. */
    public static Message copyOf(Map<?, ?> members) {
        SortedMap<String, Object> fields = new TreeMap<>();
        members.forEach((name, value) -> {
            if (value != null) {
                Meter.chargeField(value);
                fields.put(String.valueOf(name), value);
            }
        });
        return new Message(fields);
    }

    /** Returns an empty message that names its type, as a field of type {@code Any} requires. */
    public static Message any(String type) {
        return of(TYPE_KEY, TYPE_URL_PREFIX + type);
    }

    /** Sets a field and creates its missing parents. {@code null} removes the field and creates nothing. */
    public Message with(String path, @Nullable Object value) {
        if (value == null && get(path) == null) {
            return this;
        }
        SortedMap<String, Object> copy = new TreeMap<>(fields);
        int dot = path.indexOf('.');
        Meter.chargeField(dot < 0 ? value : null);
        if (dot >= 0) {
            String parent = path.substring(0, dot);
            copy.put(parent, message(parent).with(path.substring(dot + 1), value));
        } else if (value == null) {
            copy.remove(path);
        } else {
            copy.put(path, value);
        }
        return new Message(copy);
    }

    /** Sets a field if the condition holds. */
    public Message withIf(boolean condition, String path, @Nullable Object value) {
        return condition ? with(path, value) : this;
    }

    /** Sets all top-level fields of another message. */
    public Message withAll(Message other) {
        if (other.fields.isEmpty()) {
            return this;
        }
        other.fields.forEach((_, _) -> Meter.chargeField(null));
        SortedMap<String, Object> copy = new TreeMap<>(fields);
        copy.putAll(other.fields);
        return new Message(copy);
    }

    public @Nullable Object get(String path) {
        int dot = path.indexOf('.');
        return dot < 0 ? fields.get(path) : message(path.substring(0, dot)).get(path.substring(dot + 1));
    }

    /** Returns a string field, or the empty string if it is absent. */
    public String string(String path) {
        return get(path) instanceof String text ? text : "";
    }

    /** Returns a message field, or {@link #EMPTY} if it is absent. */
    public Message message(String path) {
        return asMessage(get(path));
    }

    /** Returns the elements of a repeated message field; none if it is absent. */
    public List<Message> messages(String path) {
        return get(path) instanceof List<?> list
                ? list.stream().map(Message::asMessage).toList()
                : List.of();
    }

    /** Returns the type that {@link #any} set, or the empty string. */
    public String type() {
        String url = string(TYPE_KEY);
        return url.substring(url.lastIndexOf('/') + 1);
    }

    /** Returns the fields in order of their names. */
    public Map<String, Object> fields() {
        return Collections.unmodifiableMap(fields);
    }

    /**
     * Encodes the tree. Equal contents give equal bytes.
     *
     * @param type the full name of the message type
     * @throws EncodingException if the tree does not fit the type or exceeds a limit
     */
    public Encoded encode(String type) {
        return new Encoded(type, Encoder.encode(TypeTable.message(type), this));
    }

    private static Message asMessage(@Nullable Object value) {
        return switch (value) {
            case null -> EMPTY;
            case Message message -> message;
            case Encoded encoded -> encoded.decode();
            default -> throw new EncodingException("expected a message, found " + Scalars.describeKind(value));
        };
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Message message && fields.equals(message.fields);
    }

    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0) {
            known = fields.hashCode();
            hash = known;
        }
        return known;
    }

    /** Shows the tree without private keys. */
    @Override
    public String toString() {
        return fields.containsKey("private_key")
                ? with("private_key", "<redacted>").fields.toString()
                : fields.toString();
    }
}
