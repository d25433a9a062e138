package dev.praetor.envoy.type;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypeTableTest {

    @Test
    void matchesEnvoysApi() throws IOException {
        Path table = Path.of("src/main/resources/dev/praetor/envoy/type/types.txt");
        String generated = TypeTableGenerator.generate();
        if (Boolean.getBoolean("praetor.envoy.update")) {
            Files.writeString(table, generated);
        }
        assertThat(Files.readString(table).equals(generated))
                .as("%s is up to date; to regenerate it, run this test with -Dpraetor.envoy.update=true", table)
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgres_proxy.v3alpha.PostgresProxy",
                "mysql_proxy.v3.MySQLProxy",
                "kafka_broker.v3.KafkaBroker"
            })
    void encodesContribFilters(String filter) {
        assertThat(Message.of("stat_prefix", "db")
                        .encode("envoy.extensions.filters.network." + filter)
                        .bytes())
                .asHexString()
                .isEqualTo("0A026462");
    }
}
