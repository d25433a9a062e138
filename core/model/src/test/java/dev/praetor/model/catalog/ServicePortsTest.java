package dev.praetor.model.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

class ServicePortsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 | a | 1 | true | b | 2 | false |",
                "2 | a | 1 | false | b | 2 | true |",
                "0 | a | 1 | true | ' ' | 2 | false | Ports[1].Name must not be blank",
                "0 | a | 1 | true | a | 2 | false | Ports[1].Name must be unique, got \"a\" twice",
                "0 | a | 0 | true | b | 2 | false | Ports[0].Port must be between 1 and 65535, got 0",
                "0 | a | 1 | true | b | 65536 | false | Ports[1].Port must be between 1 and 65535, got 65536",
                "0 | a | 1 | true | b | 2 | true | Ports must have exactly one default port, got 2",
                "0 | a | 1 | false | b | 2 | false | Ports must have exactly one default port, got 0",
                "2 | a | 1 | true | b | 2 | false | Port must be omitted or equal the default port 1 of Ports, got 2"
            })
    void validates(ArgumentsAccessor row) {
        List<ServicePort> ports = List.of(
                new ServicePort(row.getString(1), row.getInteger(2), row.getBoolean(3)),
                new ServicePort(row.getString(4), row.getInteger(5), row.getBoolean(6)));
        assertThat(ServicePorts.violation(row.getInteger(0), ports)).isEqualTo(row.getString(7));
    }

    @Test
    void anEmptyListIsTheSameAsNone() {
        assertThat(new NodeServiceBuilder().ports(List.of()).build()).isEqualTo(NodeServiceCodec.ZERO);
    }
}
