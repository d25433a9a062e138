package dev.praetor.model.wire;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoBase64;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.go.GoUtf8;
import dev.praetor.base.text.Excerpt;
import dev.praetor.base.text.TextDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON like Go's {@code encoding/json}, whose behavior clients observe. The syntax of the whole value is checked
 * first. Keys are case-insensitive, the last duplicate wins, and {@code null} leaves a value unchanged. Decoding
 * continues after a type mismatch or unknown key, and the first such error is thrown at the end. Data after the first
 * value is ignored.
 *
 * <p>Go limits nesting to 10,000. Values that are decoded rather than skipped are limited to {@link #MAX_DEPTH} to
 * protect the stack. A {@link DecodeBudget} bounds the memory. Not thread-safe.
 *
 * <p>This class exceeds 500 lines because every Go type has a method here, and all share one cursor.
 */
final class JsonTextReader implements JsonReader {

    /** How deep decoded values may nest. */
    static final int MAX_DEPTH = 512;

    /** The Go type of durations that have a custom decoder. */
    private static final String READABLE_DURATION = "api.ReadableDuration";

    private static final Duration SECONDS_THRESHOLD = Duration.ofNanos(1_000);

    private final byte[] input;
    private final int endOfValue;
    private final DecodeBudget budget;
    private int at;
    private @Nullable String error;
    private final boolean rejectUnknown;
    private boolean strict;
    private int depth;
    private final List<Frame> frames = new ArrayList<>();

    /**
     * An object being read: its fields, the one whose value comes next, and whether unknown keys were errors around it.
     */
    private static final class Frame {
        final JsonFields fields;
        final boolean strictOutside;
        String path = "";
        boolean first = true;

        Frame(JsonFields fields, boolean strictOutside) {
            this.fields = fields;
            this.strictOutside = strictOutside;
        }
    }

    private JsonTextReader(byte[] input, int endOfValue, JsonMode mode, DecodeBudget budget) {
        this.budget = budget;
        this.input = input;
        this.endOfValue = endOfValue;
        this.rejectUnknown = mode == JsonMode.STRICT;
        this.strict = rejectUnknown;
    }

    /**
     * Decodes the first value in the input.
     *
     * @throws JsonException with Go's message if it is missing or invalid
     */
    static <T> T decode(byte[] input, Codec<T> codec, JsonMode mode) {
        return decode(input, codec, mode, codec.zero(), DecodeBudget.unlimited());
    }

    /**
     * Decodes the first value and merges it into {@code onto}, skipping a leading byte-order mark.
     *
     * @throws JsonException with Go's message if the value is missing or invalid
     */
    static <T> T decode(byte[] body, Codec<T> codec, JsonMode mode, T onto, DecodeBudget budget) {
        byte[] input = TextDecoder.withoutMark(body);
        int end = JsonScanner.endOfValue(input, 0);
        JsonTextReader in = new JsonTextReader(input, end, mode, budget);
        T value = in.value(onto, codec);
        if (in.error != null) {
            throw new JsonException(in.error);
        }
        return value;
    }

    /**
     * Decodes the entire input as one value, like Go's {@code Unmarshal}.
     *
     * @throws JsonException with Go's message if the value is missing, invalid or followed by more data
     */
    static <T> T decodeWhole(byte[] input, Codec<T> codec, JsonMode mode) {
        int end;
        try {
            end = JsonScanner.endOfValue(input, 0);
        } catch (JsonException e) {
            boolean truncated = "EOF".equals(e.getMessage()) || "unexpected EOF".equals(e.getMessage());
            throw truncated ? new JsonException("unexpected end of JSON input") : e;
        }
        for (int at = end; at < input.length; at++) {
            if (" \t\r\n".indexOf(input[at]) < 0) {
                throw new JsonException(
                        "invalid character " + GoQuote.quoteCharacter(input[at] & 0xff) + " after top-level value");
            }
        }
        return decode(input, codec, mode);
    }

    @Override
    public void note(String message) {
        if (error == null) {
            error = message;
        }
    }

    @Override
    public boolean beginObject(JsonFields fields) {
        int next = peek();
        if (next != '{') {
            wrongType(fields.goType());
            return false;
        }
        budget.chargeStruct(fields.count());
        open();
        frames.add(new Frame(fields, strict));
        if (fields.ownDecoder()) {
            strict = rejectUnknown && !fields.lenient();
        } else if (fields.lenient()) {
            strict = false;
        }
        return true;
    }

    @Override
    public int nextField() {
        Frame frame = frames.getLast();
        while (true) {
            if (!nextMember(frame.first)) {
                strict = frame.strictOutside;
                frames.removeLast();
                return -1;
            }
            frame.first = false;
            JsonFields.Field found = key(frame.fields);
            if (found != null && found.index() == JsonFields.DROPPED) {
                drop(found.path());
                continue;
            }
            if (found != null) {
                frame.path = found.path();
                return found.index();
            }
            skip();
        }
    }

    private void drop(String key) {
        String reason = rejectUnknown ? EnterpriseKeys.reason(key) : null;
        if (reason == null) {
            skip();
        } else if (!EnterpriseKeys.isEmpty(any())) {
            note(key + ": " + reason);
        }
    }

    /** Consumes a key and colon and looks up the field. In strict mode, records an error for an unknown key. */
    private JsonFields.@Nullable Field key(JsonFields fields) {
        int start = at + 1;
        int end = start;
        while (input[end] != '"' && input[end] != '\\') {
            end++;
        }
        JsonFields.Field found = input[end] == '"' ? fields.findExact(input, start, end) : null;
        if (found != null) {
            at = end + 1;
            colon();
            return found;
        }
        String key = readString();
        colon();
        found = fields.findIgnoreCase(key);
        if (found == null && strict && error == null) {
            note("json: unknown field " + GoQuote.quote(Excerpt.of(key)));
        }
        return found;
    }

    private void colon() {
        peek();
        at++;
    }

    private <T extends @Nullable Object> T element(Codec<T> codec) {
        budget.charge(peek() == 'n' ? DecodeBudget.NULL_ELEMENT : DecodeBudget.ELEMENT);
        return value(codec.zero(), codec);
    }

    private void openContainer() {
        budget.charge(DecodeBudget.CONTAINER);
        open();
    }

    /** Enters a list or object. */
    private void open() {
        at++;
        depth++;
        if (depth > MAX_DEPTH) {
            throw new JsonException("exceeded max depth");
        }
    }

    /** Moves to the next member of an object or list; false when it has ended. */
    private boolean nextMember(boolean first) {
        int next = peek();
        if (next == '}' || next == ']') {
            at++;
            depth--;
            return false;
        }
        if (!first) {
            at++;
            peek();
        }
        return true;
    }

    @Override
    public String string(String current, String goType) {
        int next = peek();
        if (next == '"') {
            return readString();
        }
        wrongTypeUnlessNull(goType);
        return current;
    }

    @Override
    public Bytes rawString(Bytes current, String goType) {
        int next = peek();
        if (next == '"') {
            return Bytes.of(readString());
        }
        wrongTypeUnlessNull(goType);
        return current;
    }

    @Override
    public boolean bool(boolean current, String goType) {
        int next = peek();
        if (next == 't' || next == 'f') {
            skip();
            return next == 't';
        }
        wrongTypeUnlessNull(goType);
        return current;
    }

    @Override
    public int int32(int current, String goType) {
        return (int) integer(current, goType, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    @Override
    public long int64(long current, String goType) {
        return integer(current, goType, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private long integer(long current, String goType, long min, long max) {
        if (!isNumber(peek())) {
            wrongTypeUnlessNull(goType);
            return current;
        }
        String number = literal();
        try {
            long value = Long.parseLong(number);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException notAnInteger) {
            // Reported below, like a value that is out of range.
        }
        recordTypeError("number " + number, goType);
        return current;
    }

    @Override
    public long uint64(long current, String goType) {
        if (!isNumber(peek())) {
            wrongTypeUnlessNull(goType);
            return current;
        }
        String number = literal();
        try {
            if (number.charAt(0) != '-') {
                return Long.parseUnsignedLong(number);
            }
        } catch (NumberFormatException notAnInteger) {
            // Reported below, like a value that is out of range.
        }
        recordTypeError("number " + number, goType);
        return current;
    }

    @Override
    public double float64(double current, String goType) {
        if (!isNumber(peek())) {
            wrongTypeUnlessNull(goType);
            return current;
        }
        String number = literal();
        double value = Double.parseDouble(number);
        if (Double.isInfinite(value)) {
            recordTypeError("number " + number, goType);
            return current;
        }
        return value;
    }

    @Override
    public Duration duration(Duration current, String goType) {
        if (goType.equals(READABLE_DURATION)) {
            return readableDuration();
        }
        int next = peek();
        if (isNumber(next)) {
            return nanoseconds(literal());
        }
        if (next != '"') {
            boolean absent = isNull();
            if (!absent) {
                skip();
            }
            return absent ? current : Duration.ZERO;
        }
        try {
            return GoDuration.parse(readString());
        } catch (GoParseException failure) {
            note(String.valueOf(failure.getMessage()));
            return current;
        }
    }

    /**
     * Reads a duration like Go's {@code api.ReadableDuration}: a Go string or a number of nanoseconds. Anything else
     * fails immediately, overriding earlier errors.
     */
    private Duration readableDuration() {
        if (peek() == '"') {
            try {
                return GoDuration.parse(readString());
            } catch (GoParseException failure) {
                throw new JsonException(String.valueOf(failure.getMessage()));
            }
        }
        if (isNull()) {
            return Duration.ZERO;
        }
        int start = at;
        boolean number = isNumber(peek());
        skip();
        budget.chargeString(at - start);
        String source = new String(input, start, at - start, StandardCharsets.UTF_8);
        if (!number) {
            throw new JsonException(
                    "strconv.ParseFloat: parsing " + GoQuote.quote(Excerpt.of(source)) + ": invalid syntax");
        }
        return nanoseconds(source);
    }

    /** Converts like Go's float-to-int64 conversion, where overflow yields the minimum value. */
    private static Duration nanoseconds(String number) {
        double value = Double.parseDouble(number);
        return Duration.ofNanos(value >= 0x1p63 ? Long.MIN_VALUE : (long) value);
    }

    @Override
    public Duration durationOrSeconds(Duration current, String goType) {
        if (isNull()) {
            return current;
        }
        Duration parsed = duration(Duration.ZERO, goType);
        return parsed.compareTo(SECONDS_THRESHOLD) < 0 ? Duration.ofSeconds(GoDuration.nanoseconds(parsed)) : parsed;
    }

    @Override
    public Instant time(Instant current, String goType) {
        if (isNull()) {
            return current;
        }
        if (peek() != '"') {
            throw new JsonException("Time.UnmarshalJSON: input is not a JSON string");
        }
        return GoTime.parse(readString());
    }

    @Override
    public @Nullable Bytes bytes(@Nullable Bytes current, String goType) {
        if (isNull()) {
            return null;
        }
        if (peek() != '"') {
            wrongType(goType);
            return current;
        }
        GoBase64.Decoded decoded = GoBase64.decode(readString());
        if (!decoded.error().isEmpty()) {
            note(decoded.error());
            return current;
        }
        return Bytes.wrap(decoded.bytes());
    }

    @Override
    public <T extends @Nullable Object> @Nullable List<T> list(
            @Nullable List<T> current, Codec<T> codec, String goType) {
        if (isNull()) {
            return null;
        }
        if (peek() != '[') {
            wrongType(goType);
            return current;
        }
        openContainer();
        List<T> values = new ArrayList<>();
        while (nextMember(values.isEmpty())) {
            values.add(element(codec));
        }
        return Collections.unmodifiableList(values);
    }

    @Override
    public <T extends @Nullable Object> @Nullable Map<String, T> map(
            @Nullable Map<String, T> current, Codec<T> codec, String goType) {
        if (isNull()) {
            return null;
        }
        if (peek() != '{') {
            wrongType(goType);
            return current;
        }
        openContainer();
        SortedStringMap.Collector<T> values = new SortedStringMap.Collector<>();
        for (boolean first = true; nextMember(first); first = false) {
            String key = readString();
            colon();
            values.put(key, element(codec));
        }
        return values.finish();
    }

    @Override
    public @Nullable Object any() {
        return switch (peek()) {
            case 'n' -> {
                skip();
                yield null;
            }
            case '"' -> readString();
            case 't', 'f' -> bool(false, "bool");
            case '[' -> anyList();
            case '{' -> anyMap();
            default -> float64(0, "float64");
        };
    }

    private List<@Nullable Object> anyList() {
        openContainer();
        List<@Nullable Object> values = new ArrayList<>();
        while (nextMember(values.isEmpty())) {
            budget.charge(DecodeBudget.ELEMENT);
            values.add(any());
        }
        return Collections.unmodifiableList(values);
    }

    private Map<String, @Nullable Object> anyMap() {
        openContainer();
        SortedStringMap.Collector<@Nullable Object> values = new SortedStringMap.Collector<>();
        for (boolean first = true; nextMember(first); first = false) {
            String key = readString();
            colon();
            budget.charge(DecodeBudget.ELEMENT);
            values.put(key, any());
        }
        return values.finish();
    }

    @Override
    public boolean isNull() {
        if (peek() != 'n') {
            return false;
        }
        at += 4;
        return true;
    }

    @Override
    public void skip() {
        int open = 0;
        do {
            switch (peek()) {
                case '{', '[' -> {
                    open++;
                    at++;
                }
                case '}', ']' -> {
                    open--;
                    at++;
                }
                case '"' -> skipString();
                case ',', ':' -> at++;
                default -> skipLiteral();
            }
        } while (open > 0);
    }

    private void skipString() {
        at++;
        while (input[at] != '"') {
            at += input[at] == '\\' ? 2 : 1;
        }
        at++;
    }

    private void skipLiteral() {
        while (at < endOfValue && isInLiteral(input[at])) {
            at++;
        }
    }

    private static boolean isInLiteral(byte next) {
        return next > ' ' && next != ',' && next != '}' && next != ']';
    }

    private void wrongTypeUnlessNull(String goType) {
        if (!isNull()) {
            wrongType(goType);
        }
    }

    @Override
    public void wrongType(String goType) {
        int next = peek();
        String found = switch (next) {
            case '"' -> "string";
            case 't', 'f' -> "bool";
            case '{' -> "object";
            case '[' -> "array";
            default -> "number";
        };
        skip();
        recordTypeError(found, goType);
    }

    private void recordTypeError(String found, String goType) {
        if (error != null) {
            return;
        }
        if (found.equals("array") && !frames.isEmpty() && isCheckBesideChecks(frames.getLast())) {
            error = "json: cannot unmarshal array into Check, which is one object; use Checks for a list";
            return;
        }
        StringBuilder message = new StringBuilder("json: cannot unmarshal ")
                .append(Excerpt.of(found))
                .append(" into Go ");
        if (frames.isEmpty()) {
            message.append("value");
        } else {
            message.append("struct field ").append(errorStructName());
            for (Frame frame : frames) {
                message.append('.').append(frame.path);
            }
        }
        error = message.append(" of type ").append(goType).toString();
    }

    /** This is the most common mistake in a registration, and Go's message for it is a dump of a struct. */
    private static boolean isCheckBesideChecks(Frame frame) {
        JsonFields.Field check = frame.fields.findIgnoreCase("Check");
        return check != null && check.path().equals(frame.path) && frame.fields.findIgnoreCase("Checks") != null;
    }

    /**
     * Returns the struct name for a field error. A type with a custom decoder is anonymous, so an error inside it is
     * attributed to the enclosing struct.
     */
    private String errorStructName() {
        for (int index = 1; index < frames.size(); index++) {
            if (frames.get(index).fields.ownDecoder()) {
                return frames.get(index - 1).fields.goName();
            }
        }
        return frames.getLast().fields.goName();
    }

    private static boolean isNumber(int next) {
        return next == '-' || (next >= '0' && next <= '9');
    }

    private String literal() {
        int start = at;
        skipLiteral();
        budget.chargeString(at - start);
        return new String(input, start, at - start, StandardCharsets.US_ASCII);
    }

    private int peek() {
        while (true) {
            byte next = input[at];
            if (next != ' ' && next != '\t' && next != '\n' && next != '\r') {
                return next;
            }
            at++;
        }
    }

    /** The string that begins here. */
    private String readString() {
        int start = ++at;
        boolean plain = true;
        while (input[at] != '"') {
            if (input[at] == '\\') {
                plain = false;
                at++;
            }
            at++;
        }
        int end = at++;
        budget.chargeString(end - start);
        return plain ? GoUtf8.decode(input, start, end) : JsonStrings.unescape(input, start, end);
    }
}
