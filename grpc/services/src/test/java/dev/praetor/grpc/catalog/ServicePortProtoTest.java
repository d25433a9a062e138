package dev.praetor.grpc.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Scalar;
import dev.praetor.model.catalog.ServicePort;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ServicePortProtoTest {
    private static final ServicePort PORT = new ServicePort("web", 80, true);
    private static final String CONSUL = "0850" + "1203776562" + "1801";
    private static final String EARLIER_PRAETOR = "0a03776562" + "1050" + "1801";

    @ParameterizedTest
    @ValueSource(strings = {CONSUL, EARLIER_PRAETOR})
    void readsBothLayouts(String hex) {
        assertThat(CatalogProto.SERVICE_PORT.decode(HexFormat.of().parseHex(hex)))
                .isEqualTo(PORT);
    }

    @Test
    void writesConsulsLayoutAndStaysReadableForEarlierReleases() {
        MessageType<ServicePort> earlier = new ProtoFile("earlier.proto", "earlier")
                .message("ServicePort", ServicePort.class, fields -> {
                    fields.field(1, "Name", Scalar.STRING);
                    fields.field(2, "Port", Scalar.INT32);
                    fields.field(3, "Default", Scalar.BOOL).heldIn("isDefault");
                });
        byte[] encoded = CatalogProto.SERVICE_PORT.encode(PORT);

        assertThat(HexFormat.of().formatHex(encoded)).startsWith(CONSUL);
        assertThat(earlier.decode(encoded)).isEqualTo(PORT);
        assertThat(CatalogProto.SERVICE_PORT.decode(encoded)).isEqualTo(PORT);
    }
}
