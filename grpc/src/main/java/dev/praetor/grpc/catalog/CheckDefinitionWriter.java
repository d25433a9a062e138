package dev.praetor.grpc.catalog;

import dev.praetor.grpc.proto.MessageWriter;
import dev.praetor.model.catalog.HealthCheckDefinition;
import java.time.Duration;

/** Encodes health check definitions. */
final class CheckDefinitionWriter {

    private CheckDefinitionWriter() {}

    static void definition(MessageWriter out, HealthCheckDefinition definition) {
        out.text(1, definition.http())
                .flag(2, definition.tlsSkipVerify())
                .map(
                        3,
                        definition.header(),
                        (entry, values) -> entry.message(2, values, (header, texts) -> header.texts(1, texts)))
                .text(4, definition.method())
                .text(5, definition.tcp())
                .message(6, definition.interval(), CheckDefinitionWriter::duration)
                .message(7, definition.timeout(), CheckDefinitionWriter::duration)
                .message(8, definition.deregisterCriticalServiceAfter(), CheckDefinitionWriter::duration)
                .number(9, definition.outputMaxSize())
                .texts(10, definition.scriptArgs())
                .text(11, definition.dockerContainerId())
                .text(12, definition.shell())
                .text(13, definition.grpc())
                .flag(14, definition.grpcUseTLS())
                .text(15, definition.aliasNode())
                .text(16, definition.aliasService())
                .message(17, definition.ttl(), CheckDefinitionWriter::duration)
                .text(18, definition.body())
                .text(19, definition.tlsServerName())
                .text(20, definition.h2Ping())
                .flag(21, definition.h2PingUseTLS())
                .flag(22, definition.disableRedirects())
                .text(23, definition.udp())
                .text(24, definition.osService())
                .flag(25, definition.tcpUseTLS())
                .text(26, definition.sessionName());
    }

    /** Writes a {@code google.protobuf.Duration}, whose seconds and nanos must have the same sign. */
    private static void duration(MessageWriter out, Duration duration) {
        boolean borrowed = duration.isNegative() && duration.getNano() > 0;
        out.number(1, borrowed ? duration.getSeconds() + 1 : duration.getSeconds())
                .number(2, borrowed ? duration.getNano() - 1_000_000_000 : duration.getNano());
    }
}
