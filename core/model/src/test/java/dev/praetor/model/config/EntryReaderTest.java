package dev.praetor.model.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.hcl.HclException;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Covers http-api.md row 136. The expected messages come from a real Consul. */
class EntryReaderTest {

    private static ConfigEntry json(String json) {
        return EntryReader.read(JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), Codecs.ANY, JsonMode.LENIENT));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {}                                             | Payload does not contain a kind/Kind key at the top level
        null                                           | Payload does not contain a kind/Kind key at the top level
        []                                             | '' expected a map, got 'slice'
        {"kind":5}                                     | Kind value in payload is not a string
        {"Kind":"x"}                                   | invalid config entry kind: x
        {"Kind":"service-defaults","MeshGateway":{"z":1}} | 1 error occurred:^* invalid config key "MeshGateway.z"
        {"Kind":"service-defaults","Namespace":""}     | 1 error occurred:^* invalid config key "Namespace", namespaces are a consul enterprise feature
        {"Kind":"service-defaults","UpstreamConfig":{"Overrides":{"Name":"x","Bogus":1}},"Xy":{}} | 2 errors occurred:^* invalid config key "UpstreamConfig.Overrides[0].Bogus"^* invalid config key "Xy"
        {"Kind":"service-defaults","MaxInboundConnections":"x"} | 1 error(s) decoding:^^* cannot parse 'MaxInboundConnections' as int: strconv.ParseInt: parsing "x": invalid syntax
        {"Kind":"service-defaults","Expose":{"Checks":"yes"}} | 1 error(s) decoding:^^* cannot parse 'Expose.Checks' as bool: strconv.ParseBool: parsing "yes": invalid syntax
        {"Kind":"service-defaults","Protocol":{"a":1},"Meta":"x"} | 2 error(s) decoding:^^* 'Meta' expected a map, got 'string'^* 'Protocol' expected type 'string', got unconvertible type 'map[string]interface {}', value: 'map[a:1]'
        {"Kind":"service-resolver","ConnectTimeout":"soon"} | 1 error(s) decoding:^^* error decoding 'ConnectTimeout': time: invalid duration "soon"
        {"Kind":"mesh","Name":"mesh"}                  | 1 error occurred:^* invalid config key "Name"
        """)
    void reportsInvalidEntries(String json, String text) {
        assertThatThrownBy(() -> json(json))
                .satisfies(refused -> assertThat(refused.getMessage().strip().replace("\t", ""))
                        .isEqualTo(text.replace('^', '\n')));
    }

    @Test
    void coercesTypes() {
        ServiceConfigEntry entry = (ServiceConfigEntry) json("{\"kind\": \"service-defaults\", \"NAME\": [\"web\"],"
                + " \"max_inbound_connections\": \"5\", \"Meta\": {\"a\": 5}, \"Expose\": [{\"Checks\": 1}],"
                + " \"CreateIndex\": 7, \"Hash\": 8}");
        assertThat(entry.name()).isEqualTo("web");
        assertThat(entry.maxInboundConnections()).isEqualTo(5);
        assertThat(entry.meta()).containsEntry("a", "5");
        assertThat(entry.expose().checks()).isTrue();
    }

    @Test
    void unwrapsSingleHclBlocks() throws HclException {
        ProxyConfigEntry entry = (ProxyConfigEntry)
                EntryReader.read(Hcl.parse("Kind = \"proxy-defaults\"\nConfig { a = 1\n b { c = [1, 2]\n d = [3] } }"
                        .getBytes(StandardCharsets.UTF_8)));
        assertThat(JsonWriter.encode(entry, AnyEntryCodec.INSTANCE))
                .asString()
                .contains("\"Config\":{\"a\":1,\"b\":{\"c\":[1,2],\"d\":3}}");
    }

    @ParameterizedTest
    @EnumSource
    void everyKindSurvivesMsgpack(EntryKind kind) {
        ConfigEntry entry = json("{\"Kind\": \"" + kind.text() + "\"}");
        byte[] encoded = MsgpackWriter.encode(entry, AnyEntryCodec.INSTANCE);
        assertThat(MsgpackReader.decode(encoded, AnyEntryCodec.INSTANCE)).isEqualTo(entry);
        assertThat(JsonWriter.encode(entry, AnyEntryCodec.INSTANCE))
                .asString()
                .contains("\"Kind\":\"" + kind.text() + "\"");
    }

    @ParameterizedTest
    @EnumSource
    void requestsAndResponsesCarryEveryKind(EntryKind kind) {
        ConfigEntry entry = json("{\"Kind\": \"" + kind.text() + "\"}");
        assertRoundTrip(
                new ConfigEntryRequest("dc1", ConfigEntryRequest.UPSERT, entry, new WriteRequest("secret")),
                ConfigEntryRequestCodec.INSTANCE);
        QueryMeta meta = new QueryMeta(7, Duration.ZERO, true, "leader", false, 0, true);
        List<ConfigEntry> entries = List.of(entry, entry);
        assertRoundTrip(new IndexedConfigEntries(kind.text(), entries, meta), IndexedConfigEntriesCodec.INSTANCE);
        assertRoundTrip(new IndexedConfigEntries("", entries, meta), IndexedConfigEntriesCodec.INSTANCE);
        assertRoundTrip(new IndexedGenericConfigEntries(entries, meta), EntryResponseCodecs.SEVERAL_KINDS);
        assertRoundTrip(new ConfigEntryResponse(entry, meta), EntryResponseCodecs.ONE);
        assertRoundTrip(new ConfigEntryResponse(null, meta), EntryResponseCodecs.ONE);
    }

    private static <T> void assertRoundTrip(T value, Codec<T> codec) {
        assertThat(new MsgpackReader(MsgpackWriter.encode(value, codec)).value(codec, codec.zero()))
                .isEqualTo(value);
    }
}
