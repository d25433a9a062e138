package dev.praetor.grpc.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.ServicePort;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

final class ServicePortProtoTest {
    private static final ServicePort PORT = new ServicePort("web", 80, true);
    private static final String CONSUL = "0850" + "1203776562" + "1801";

    @Test
    void hasConsulsLayout() {
        assertThat(HexFormat.of().formatHex(CatalogProto.SERVICE_PORT.encode(PORT)))
                .isEqualTo(CONSUL);
        assertThat(CatalogProto.SERVICE_PORT.decode(HexFormat.of().parseHex(CONSUL)))
                .isEqualTo(PORT);
    }
}
