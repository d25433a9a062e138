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
        List<byte[]> answers = new ArrayList<>();
        byte[] question = Confirmation.question("praetor", PeerId.parsePeer("a:1"), PeerId.parsePeer("b:1"), 7)
                .toByteArray();
        // No JRaft node is running, so the dispatcher must respond itself.
        new RequestDispatcher(() -> 8).handle("leader", RaftMessage.HEARTBEAT, question, answers::add);
        assertThat(answers).hasSize(1);
        assertThat(ResponseEncoding.decode(RaftMessage.HEARTBEAT, answers.getFirst()))
                .isInstanceOfSatisfying(
                        AppendEntriesResponse.class,
                        answer -> assertThat(answer.getTerm()).isEqualTo(8));
    }
}
