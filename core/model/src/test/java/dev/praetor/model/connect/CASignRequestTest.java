package dev.praetor.model.connect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** A request that is marked as generated locally skips a signature check, so the mark must never cross the wire. */
final class CASignRequestTest {

    private static final CASignRequestCodec CODEC = CASignRequestCodec.INSTANCE;
    private static final CASignRequest LOCAL = new LeafRequest("key", "csr").toSignRequest("", "");
    private static final CASignRequest REMOTE = new CASignRequest("", "csr", LOCAL.writeRequest());

    @Test
    void theMarkIsNotWritten() {
        assertThat(LOCAL.generatedLocally()).isTrue();
        assertThat(MsgpackWriter.encode(LOCAL, CODEC)).isEqualTo(MsgpackWriter.encode(REMOTE, CODEC));
        assertThat(JsonWriter.encode(LOCAL, CODEC)).isEqualTo(JsonWriter.encode(REMOTE, CODEC));
    }

    @Test
    void theMarkIsNotRead() {
        MsgpackWriter msgpack = new MsgpackWriter();
        msgpack.mapHeader(2);
        msgpack.key("CSR");
        msgpack.string("csr");
        msgpack.key("GeneratedLocally");
        msgpack.bool(true);
        byte[] json = "{\"CSR\": \"csr\", \"GeneratedLocally\": true}".getBytes(StandardCharsets.UTF_8);

        assertThat(MsgpackReader.decode(msgpack.toByteArray(), CODEC)).isEqualTo(REMOTE);
        assertThat(JsonReader.decode(json, CODEC, JsonMode.LENIENT)).isEqualTo(REMOTE);
    }
}
