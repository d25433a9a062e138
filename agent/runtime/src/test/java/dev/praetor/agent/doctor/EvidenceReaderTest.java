package dev.praetor.agent.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.model.request.ServiceDumpRequestBuilder;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.TestServer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The verdict from a server that counts the catalog, and from one that ignores the request for a summary. */
final class EvidenceReaderTest {

    private final TestServer server = new TestServer();
    private boolean supportsSummaries = true;
    private long receivedBytes;

    @AfterEach
    void close() {
        server.close();
    }

    @SuppressWarnings("unchecked") // the copy has the type of the request
    private <Q, R> Reply<RpcResponse<R>> callServer(Method<Q, R> method, Q request, Caller caller) {
        Q understood = !supportsSummaries && request instanceof ServiceDumpRequest dump
                ? (Q) ServiceDumpRequestBuilder.from(dump).summary("").build()
                : request;
        TestServer.Call<R> call = server.start(method, understood);
        if (call.failed()) {
            return Reply.failed(RpcException.received(call.error()));
        }
        receivedBytes += MsgpackWriter.sizeOf(call.value(), method.replyCodec());
        return Reply.of(call.response());
    }

    private void register(String members) {
        var codec = CatalogMethods.REGISTER.requestCodec();
        byte[] json =
                ("{'Address': '10.0.0.1', " + members + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        server.call(CatalogMethods.REGISTER, JsonReader.decode(json, codec, JsonMode.STRICT, codec.zero()));
    }

    /** Every tenth instance fails. */
    private void registerInstances(int count) {
        for (int number = 0; number < count; number++) {
            register("""
                'Node': 'n%d', 'Service': {'Service': 'web'}, 'Check': {'CheckID': 'up', 'ServiceID': 'web', 'Status': '%s'}
                """.formatted(number, number % 10 == 0 ? "critical" : "passing"));
        }
    }

    private List<String> verdict() throws Exception {
        receivedBytes = 0;
        return new EvidenceReader(this::callServer, server.timers, Caller.SELF, TestServer.DATACENTER, "")
                .read(Reply.of(List.of()), false)
                .await()
                .report()
                .summary();
    }

    @Test
    void trafficDoesNotGrowWithTheCatalog() throws Exception {
        registerInstances(20);
        assertThat(verdict()).contains("1 service is degraded");
        long small = receivedBytes;
        registerInstances(200);

        assertThat(verdict()).contains("1 service is degraded");
        assertThat(receivedBytes).isLessThan(small + 20);
    }

    @Test
    void anAgentReachesTheSameVerdictFromTheInstances() throws Exception {
        registerInstances(3);
        register("'Node': 'bare', 'Check': {'CheckID': 'up', 'Status': 'critical'}");
        register("'Node': 'n1', 'Service': {'Service': 'db'}");
        register("""
            'Node': 'n1', 'Check': {'CheckID': 'listens', 'ServiceID': 'proxy', 'Status': 'critical'},
            'Service': {'Service': 'proxy', 'Kind': 'connect-proxy', 'Port': 1, 'Proxy': {'DestinationServiceName': 'db'}}
            """);
        List<String> fromCounts = verdict();
        supportsSummaries = false;

        assertThat(verdict())
                .isEqualTo(fromCounts)
                .contains("1 service is down", "1 service is degraded", "1 node is failing");
    }
}
