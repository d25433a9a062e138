package dev.praetor.grpc.catalog;

import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.HealthCheckDefinition;
import dev.praetor.model.catalog.HealthCheckDefinitionBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Decodes health checks and their definitions. */
final class CheckReader {

    private CheckReader() {}

    static HealthCheck check(MessageReader in) {
        HealthCheckBuilder check = new HealthCheckBuilder();
        List<String> tags = new ArrayList<>();
        in.fields(field -> {
            switch (field) {
                case 1 -> check.node(in.text());
                case 2 -> check.checkId(in.text());
                case 3 -> check.name(in.text());
                case 4 -> check.status(in.text());
                case 5 -> check.notes(in.text());
                case 6 -> check.output(in.text());
                case 7 -> check.serviceId(in.text());
                case 8 -> check.serviceName(in.text());
                case 9 -> tags.add(in.text());
                case 10 -> check.definition(definition(in.message()));
                case 11 -> check.raftIndex(InstanceReader.raftIndex(in.message()));
                case 12 -> check.type(in.text());
                case 14 -> check.exposedPort((int) in.number());
                case 15 -> check.interval(in.text());
                case 16 -> check.timeout(in.text());
                case 17 -> check.peerName(in.text());
                default -> {}
            }
        });
        return check.serviceTags(tags).build();
    }

    private static HealthCheckDefinition definition(MessageReader in) {
        HealthCheckDefinitionBuilder definition = new HealthCheckDefinitionBuilder();
        Map<String, List<String>> headers = new LinkedHashMap<>();
        List<String> arguments = new ArrayList<>();
        in.fields(field -> {
            switch (field) {
                case 1 -> definition.http(in.text());
                case 2 -> definition.tlsSkipVerify(in.flag());
                case 3 -> header(in.message(), headers);
                case 4 -> definition.method(in.text());
                case 5 -> definition.tcp(in.text());
                case 6 -> definition.interval(duration(in.message()));
                case 7 -> definition.timeout(duration(in.message()));
                case 8 -> definition.deregisterCriticalServiceAfter(duration(in.message()));
                case 9 -> definition.outputMaxSize(in.number());
                case 10 -> arguments.add(in.text());
                case 11 -> definition.dockerContainerId(in.text());
                case 12 -> definition.shell(in.text());
                case 13 -> definition.grpc(in.text());
                case 14 -> definition.grpcUseTLS(in.flag());
                case 15 -> definition.aliasNode(in.text());
                case 16 -> definition.aliasService(in.text());
                case 17 -> definition.ttl(duration(in.message()));
                case 18 -> definition.body(in.text());
                case 19 -> definition.tlsServerName(in.text());
                case 20 -> definition.h2Ping(in.text());
                case 21 -> definition.h2PingUseTLS(in.flag());
                case 22 -> definition.disableRedirects(in.flag());
                case 23 -> definition.udp(in.text());
                case 24 -> definition.osService(in.text());
                case 25 -> definition.tcpUseTLS(in.flag());
                case 26 -> definition.sessionName(in.text());
                default -> {}
            }
        });
        return definition
                .header(headers.isEmpty() ? null : headers)
                .scriptArgs(arguments.isEmpty() ? null : arguments)
                .build();
    }

    private static void header(MessageReader entry, Map<String, List<String>> headers) {
        List<String> values = new ArrayList<>();
        String[] name = {""};
        entry.fields(field -> {
            if (field == 1) {
                name[0] = entry.text();
            } else {
                MessageReader texts = entry.message();
                texts.fields(_ -> values.add(texts.text()));
            }
        });
        headers.put(name[0], values);
    }

    private static Duration duration(MessageReader in) {
        long[] parts = new long[2];
        in.fields(field -> {
            if (field <= parts.length) {
                parts[field - 1] = in.number();
            }
        });
        try {
            return Duration.ofSeconds(parts[0], parts[1]);
        } catch (ArithmeticException tooLong) {
            throw in.refused("duration out of range");
        }
    }
}
