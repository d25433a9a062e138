package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.RaftOutter;
import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.alipay.sofa.jraft.util.SignalHelper;
import com.alipay.sofa.jraft.util.ThreadHelper;
import com.google.protobuf.CodedInputStream;
import dev.praetor.consensus.jraft.rpc.TransportFactory;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Java deserialization on a cluster port has allowed remote code execution in other projects, so the libraries that do
 * it must not be on the class path (ARCHITECTURE.md section 5).
 */
class ClassPathTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "com.alipay.remoting.rpc.RpcServer",
                "com.caucho.hessian.io.HessianInput",
                "com.sun.jna.Native",
                "org.objectweb.asm.ClassReader"
            })
    void excludesJRaftsNetworkLayer(String className) {
        assertThatThrownBy(() -> Class.forName(className)).isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void jraftUsesPraetorsTransport() {
        assertThat(RpcFactoryHelper.rpcFactory()).isInstanceOf(TransportFactory.class);
    }

    /**
     * Older generated protobuf code parses in constructors, which crafted input can make use far more memory than the
     * message size.
     */
    @Test
    void messagesDoNotUseVulnerableParsers() {
        assertThat(List.of(RaftOutter.EntryMeta.class, RpcRequests.AppendEntriesRequest.class))
                .flatExtracting(message -> List.of(message.getDeclaredConstructors()))
                .noneMatch(
                        constructor -> List.of(constructor.getParameterTypes()).contains(CodedInputStream.class));
    }

    /** A stopping leader calls this if a replicator is still busy. */
    @Test
    void jraftCanWaitWithoutAsm() {
        assertThatCode(ThreadHelper::onSpinWait).doesNotThrowAnyException();
    }

    @Test
    void leavesTheSignalsToTheJvm() {
        assertThat(SignalHelper.supportSignal()).isFalse();
    }
}
