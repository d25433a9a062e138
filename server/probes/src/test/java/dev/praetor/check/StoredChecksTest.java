package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredChecksTest {

    private static CheckType parse(String json) {
        return JsonReader.decode(
                json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), CheckTypeCodec.INSTANCE, JsonMode.STRICT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'HTTP':'http://a','Interval':'1s','Header':{'A':['<é>']},'ExpectStatus':[200,401],'ExpectBody':'UP'}",
                "{'HTTP':'http://a','Interval':'1s','DisableRedirects':true,'Timeout':1,'OutputMaxSize':2000000000}",
                "{'PostgreSQL':'postgres://u:p@h/db','Role':'primary','Interval':'5s','FailuresBeforeCritical':3}",
                "{'H2PING':'a:1','H2PingUseTLS':false,'Interval':'1s'}",
                "{'TTL':'2562047h47m16.854775807s','DeregisterCriticalServiceAfter':'90000h1ns'}"
            })
    void keepsEveryField(String json) {
        assertThat(StoredChecks.decode(StoredChecks.encode(parse(json)))).isEqualTo(parse(json));
    }

    @Test
    void omitsUnsetFieldsAndRaisesShortIntervals() {
        assertThat(StoredChecks.encode(parse("{'Name':'n','TCP':'a:1','Interval':'10ms'}")))
                .isEqualTo("{\"Interval\":\"1s\",\"TCP\":\"a:1\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "{", "null", "[]", "{}", "{\"TTL\":\"soon\"}", "{\"Args\":[\"true\"],\"Interval\":\"1s\"}"})
    void rejectsWhatServersCannotRun(String json) {
        assertThat(StoredChecks.decode(json)).isNull();
    }
}
