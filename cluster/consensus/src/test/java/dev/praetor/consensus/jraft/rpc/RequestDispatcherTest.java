package dev.praetor.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RequestDispatcherTest {

    @Test
    void respondsToLeadershipCheckWithoutJRaft() throws InvalidProtocolBufferException {
        List<byte[]> responses = new ArrayList<>();
        byte[] request = Confirmation.request("praetor", PeerId.parsePeer("a:1"), PeerId.parsePeer("b:1"), 7)
                .toByteArray();
        // No JRaft node is running, so the dispatcher must respond itself.
        new RequestDispatcher(() -> 8, new StartupBacklog(), (_, _) -> null)
                .handle("leader", RaftMessage.HEARTBEAT, request, responses::add);
        assertThat(responses).hasSize(1);
        assertThat(ResponseEncoding.decode(RaftMessage.HEARTBEAT, responses.getFirst()))
                .isInstanceOfSatisfying(
                        AppendEntriesResponse.class,
                        response -> assertThat(response.getTerm()).isEqualTo(8));
    }
}
