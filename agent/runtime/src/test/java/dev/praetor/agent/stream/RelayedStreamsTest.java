package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.Dialer;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

final class RelayedStreamsTest {

    private final List<Status> statuses = new ArrayList<>();

    private final Responder responder = new Responder() {
        @Override
        public Executor loop() {
            return Runnable::run;
        }

        @Override
        public void send(byte[] messages) {}

        @Override
        public boolean isDrained() {
            return true;
        }

        @Override
        public void onDrained(Runnable listener) {}

        @Override
        public void onClosed(Runnable listener) {}

        @Override
        public void end(Status status) {
            statuses.add(status);
        }

        @Override
        public void reset() {}
    };

    private static Request subscription(String datacenter) {
        byte[] message = new MessageWriter()
                .number(1, 1)
                .string(2, "web")
                .string(5, datacenter)
                .toByteArray();
        return new Request(message, Map.of(), new CallOrigin(new InetSocketAddress("127.0.0.1", 1), false));
    }

    @Test
    void storesNothingForAnUnknownDatacenter() {
        try (Loops loops = Loops.create(1)) {
            RelayedStreams relay = new RelayedStreams(
                    "dc1",
                    _ -> () -> {
                        throw new RpcException(ErrorCode.NO_PATH_TO_DATACENTER, "No path to datacenter");
                    },
                    _ -> false,
                    new Dialer(loops, TransportSecurity.PLAIN));
            relay.around((_, local) -> local.end(Status.OK)).call(subscription("nowhere"), responder);
            assertThat(statuses).containsExactly(new Status(Code.FAILED_PRECONDITION, "No path to datacenter"));
            assertThat(relay.datacenters()).isEmpty();
        }
    }
}
