package dev.praetor.protocol.settings;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The agent's part in enrolling client agents with {@code auto_encrypt} and {@code auto_config}. Thread-safe. */
public interface Enrollment {

    /** Enrolls no agents. */
    Enrollment NONE = new Enrollment() {
        @Override
        public @Nullable TlsPolicy autoEncrypt() {
            return null;
        }

        @Override
        public Reply<Bytes> autoConfig(Bytes request, Credentials credentials) {
            return Reply.failed(new RpcException(ErrorCode.ENROLLMENT_DISABLED, "Auto Config is disabled"));
        }
    };

    /**
     * How client agents must verify servers.
     *
     * @param cas the configured CAs, as PEM
     */
    record TlsPolicy(List<String> cas, boolean verifyServerHostname) {}

    /** Issues credentials on the leader, without checking permissions. */
    interface Credentials {

        Reply<IndexedCARoots> roots();

        /** Signs a request, which must be for the node's agent. */
        Reply<IssuedCert> certificate(String node, String csrPem);

        /** Creates a local token with the node's identity, and returns its secret. */
        Reply<String> token(String node);
    }

    /** Returns the current policy, or null unless {@code auto_encrypt.allow_tls} is set. */
    @Nullable
    TlsPolicy autoEncrypt();

    /** Authorizes an {@code AutoConfigRequest} and returns the {@code AutoConfigResponse}. Must not block. */
    Reply<Bytes> autoConfig(Bytes request, Credentials credentials);
}
