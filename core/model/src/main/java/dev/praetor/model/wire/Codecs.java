package dev.praetor.model.wire;

import dev.praetor.base.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Codecs of single values, lists and maps. */
public final class Codecs {

    public static final Codec<String> STRING = new ScalarCodec<>("", "string") {
        @Override
        public void writeJson(String value, JsonWriter out) {
            out.string(value);
        }

        @Override
        public String readJson(JsonReader in, String current) {
            return in.string(current, "string");
        }

        @Override
        public void writeMsgpack(String value, MsgpackWriter out) {
            out.string(value);
        }

        @Override
        public String readMsgpack(MsgpackReader in) {
            return in.string();
        }
    };

    public static final Codec<Boolean> BOOL = new ScalarCodec<>(false, "bool") {
        @Override
        public void writeJson(Boolean value, JsonWriter out) {
            out.bool(value);
        }

        @Override
        public Boolean readJson(JsonReader in, Boolean current) {
            return in.bool(current, "bool");
        }

        @Override
        public void writeMsgpack(Boolean value, MsgpackWriter out) {
            out.bool(value);
        }

        @Override
        public Boolean readMsgpack(MsgpackReader in) {
            return in.bool();
        }
    };

    public static final Codec<Integer> INT = new ScalarCodec<>(0, "int") {
        @Override
        public void writeJson(Integer value, JsonWriter out) {
            out.int32(value);
        }

        @Override
        public Integer readJson(JsonReader in, Integer current) {
            return in.int32(current, "int");
        }

        @Override
        public void writeMsgpack(Integer value, MsgpackWriter out) {
            out.int32(value);
        }

        @Override
        public Integer readMsgpack(MsgpackReader in) {
            return in.int32();
        }
    };

    public static final Codec<Long> INT64 = new ScalarCodec<>(0L, "int64") {
        @Override
        public void writeJson(Long value, JsonWriter out) {
            out.int64(value);
        }

        @Override
        public Long readJson(JsonReader in, Long current) {
            return in.int64(current, "int64");
        }

        @Override
        public void writeMsgpack(Long value, MsgpackWriter out) {
            out.int64(value);
        }

        @Override
        public Long readMsgpack(MsgpackReader in) {
            return in.int64();
        }
    };

    /** All 64 bits of the {@code long} are the magnitude. */
    public static final Codec<Long> UINT64 = new ScalarCodec<>(0L, "uint64") {
        @Override
        public void writeJson(Long value, JsonWriter out) {
            out.uint64(value);
        }

        @Override
        public Long readJson(JsonReader in, Long current) {
            return in.uint64(current, "uint64");
        }

        @Override
        public void writeMsgpack(Long value, MsgpackWriter out) {
            out.uint64(value);
        }

        @Override
        public Long readMsgpack(MsgpackReader in) {
            return in.uint64();
        }
    };

    public static final Codec<Double> FLOAT64 = new ScalarCodec<>(0.0, "float64") {
        @Override
        public void writeJson(Double value, JsonWriter out) {
            out.float64(value);
        }

        @Override
        public Double readJson(JsonReader in, Double current) {
            return in.float64(current, "float64");
        }

        @Override
        public void writeMsgpack(Double value, MsgpackWriter out) {
            out.float64(value);
        }

        @Override
        public Double readMsgpack(MsgpackReader in) {
            return in.float64();
        }
    };

    /** Nanoseconds in JSON too. */
    public static final Codec<Duration> DURATION = new ScalarCodec<>(Duration.ZERO, "time.Duration") {
        @Override
        public void writeJson(Duration value, JsonWriter out) {
            out.duration(value);
        }

        @Override
        public Duration readJson(JsonReader in, Duration current) {
            return in.duration(current, "time.Duration");
        }

        @Override
        public void writeMsgpack(Duration value, MsgpackWriter out) {
            out.duration(value);
        }

        @Override
        public Duration readMsgpack(MsgpackReader in) {
            return in.duration();
        }
    };

    public static final Codec<Instant> TIME = new ScalarCodec<>(GoTime.ZERO, "time.Time") {
        @Override
        public void writeJson(Instant value, JsonWriter out) {
            out.time(value);
        }

        @Override
        public Instant readJson(JsonReader in, Instant current) {
            return in.time(current, "time.Time");
        }

        @Override
        public void writeMsgpack(Instant value, MsgpackWriter out) {
            out.time(value);
        }

        @Override
        public Instant readMsgpack(MsgpackReader in) {
            return in.time();
        }
    };

    /** A Go string that need not be UTF-8. */
    public static final Codec<Bytes> RAW_STRING = new ScalarCodec<>(Bytes.EMPTY, "string") {
        @Override
        public void writeJson(Bytes value, JsonWriter out) {
            out.rawString(value);
        }

        @Override
        public Bytes readJson(JsonReader in, Bytes current) {
            return in.rawString(current, "string");
        }

        @Override
        public void writeMsgpack(Bytes value, MsgpackWriter out) {
            out.rawString(value);
        }

        @Override
        public Bytes readMsgpack(MsgpackReader in) {
            return in.rawString();
        }
    };

    /** A Go byte slice: base64 in JSON. Nil reads as empty. */
    public static final Codec<Bytes> BYTES = new ScalarCodec<>(Bytes.EMPTY, "[]uint8") {
        @Override
        public void writeJson(Bytes value, JsonWriter out) {
            out.bytes(value);
        }

        @Override
        public Bytes readJson(JsonReader in, Bytes current) {
            return orEmpty(in.bytes(current, "[]uint8"));
        }

        @Override
        public void writeMsgpack(Bytes value, MsgpackWriter out) {
            out.bytes(value);
        }

        @Override
        public Bytes readMsgpack(MsgpackReader in) {
            return orEmpty(in.bytes());
        }
    };

    /** Free-form values. */
    public static final Codec<@Nullable Object> ANY = new AnyCodec();

    private Codecs() {}

    private static Bytes orEmpty(@Nullable Bytes value) {
        return value == null ? Bytes.EMPTY : value;
    }

    /** Returns a codec for lists. */
    public static <T extends @Nullable Object> Codec<List<T>> list(Codec<T> element) {
        return list(element, "[]" + element.goType());
    }

    /** Returns a codec for lists with a named Go type. */
    public static <T extends @Nullable Object> Codec<List<T>> list(Codec<T> element, String goType) {
        return new ListCodec<>(element, goType);
    }

    /** Returns a codec for maps with string keys. */
    public static <T extends @Nullable Object> Codec<Map<String, T>> map(Codec<T> element) {
        return new MapCodec<>(element);
    }
}
