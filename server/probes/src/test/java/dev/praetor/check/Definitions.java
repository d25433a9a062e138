package dev.praetor.check;

import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.nio.charset.StandardCharsets;

/** Check definitions for tests. */
final class Definitions {

    private Definitions() {}

    /** A definition named {@code x} with further JSON fields. */
    static CheckDefinition of(String fields) {
        byte[] json = ("{\"Name\":\"x\"," + fields + "}").getBytes(StandardCharsets.UTF_8);
        return JsonReader.decode(json, CheckDefinitionCodec.INSTANCE, JsonMode.STRICT);
    }
}
