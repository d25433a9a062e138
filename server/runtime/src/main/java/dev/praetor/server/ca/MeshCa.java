package dev.praetor.server.ca;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.state.connect.CaTables;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A server's mesh CA. It initializes on first use, here or in the primary datacenter, so a cluster without a mesh
 * writes nothing and loads no cryptography.
 * Methods fail with {@link RpcException}; those for the leader throw {@link NotLeaderException} on other
 * servers. Thread-safe.
 */
public final class MeshCa implements LeaderTask {

    private final CaTools tools;
    private final Router router;

    @GuardedBy("this")
    private @Nullable CaManager manager;

    /** @param router reaches the leader */
    public MeshCa(CaTools tools, Router router) {
        this.tools = tools;
        this.router = router;
    }

    /** Throws {@link RpcException} if {@code connect.enabled} is false. */
    public void requireEnabled() {
        if (!tools.settings().connect().enabled()) {
            throw new RpcException(ErrorCode.MESH_DISABLED, CaErrors.DISABLED);
        }
    }

    /** Returns the trust domain, after initializing the CA if necessary. Works on any server. */
    public Reply<String> trustDomain() {
        String known = CaTables.trustDomain(tools.state());
        return known == null ? roots().map(IndexedCARoots::trustDomain) : Reply.of(known);
    }

    /** Returns the leader's roots, after initializing the CA if necessary. Works on any server. */
    public Reply<IndexedCARoots> roots() {
        DCSpecificRequest request = new DCSpecificRequest(
                tools.settings().datacenter(), null, QuerySourceCodec.ZERO, "", QueryOptionsCodec.ZERO);
        return router.call(ConnectCaMethods.ROOTS, request, Caller.SELF).map(RpcResponse::value);
    }

    /** Initializes the CA on the leader. */
    public Reply<Boolean> initialize() {
        return signing().ready().map(_ -> true);
    }

    /** Signs a leaf certificate on the leader, if the permissions cover its SPIFFE ID. */
    public Reply<IssuedCert> sign(String csrPem, Permissions permissions) {
        return signing().leaf(csrPem, false, authorization(permissions));
    }

    /** Handles {@code ConnectCA.Sign} on the leader. */
    public Reply<IssuedCert> sign(CASignRequest request, Permissions permissions) {
        return signing().leaf(request.csr(), request.generatedLocally(), authorization(permissions));
    }

    private Consumer<LeafCsr> authorization(Permissions permissions) {
        return csr -> csr.authorize(permissions, tools.settings().datacenter());
    }

    /**
     * Signs a client agent's certificate on the leader. The caller must have authorized the request.
     *
     * @param node the node name that the SPIFFE ID must have; null for any
     */
    public Reply<IssuedCert> signForAgent(String csrPem, @Nullable String node) {
        return signing().leaf(csrPem, false, csr -> csr.requireAgent(node));
    }

    /** Signs a client agent's certificate on the leader, if the permissions cover its node. */
    public Reply<IssuedCert> signForAgentWith(String csrPem, Permissions permissions) {
        return signing().leaf(csrPem, false, csr -> {
            csr.requireAgent(null);
            csr.authorize(permissions, tools.settings().datacenter());
        });
    }

    /** Signs a secondary datacenter's intermediate certificate on the primary's leader. */
    public Reply<String> signIntermediate(String csrPem) {
        return signing().intermediate(csrPem);
    }

    /** Replaces the configuration on the leader, and rotates the root if necessary. */
    public Reply<Boolean> configure(CAConfiguration config) {
        return manager().configure(config).map(_ -> true);
    }

    /** Returns the expiry times, or null unless this server is the leader of an initialized CA. */
    public synchronized @Nullable CaExpiry expiry() {
        Authority authority = manager == null ? null : manager.current();
        return authority == null ? null : CaExpiry.of(authority, tools);
    }

    /** Returns why the leader's last attempt to initialize or renew the CA failed; null after a success, and on followers. */
    public synchronized @Nullable String error() {
        return manager == null ? null : manager.error();
    }

    private CaSigning signing() {
        return new CaSigning(tools, manager());
    }

    /** A request can arrive before the leader tasks have started. */
    private CaManager manager() {
        requireEnabled();
        Leadership leadership = tools.consensus().leadership();
        if (!leadership.leading()) {
            throw new NotLeaderException("node is not the leader");
        }
        return managerFor(leadership.term());
    }

    private synchronized CaManager managerFor(long term) {
        if (manager == null || manager.term() < term) {
            stop();
            manager = new CaManager(tools, term);
        }
        return manager;
    }

    @Override
    public void start(long term) {
        ConnectSettings settings = tools.settings().connect();
        if (settings.enabled() && (settings.eager() || CaTables.config(tools.state()) != null)) {
            initializeInBackground(term);
        }
    }

    /** Returns the leader task that initializes a secondary datacenter's CA once the primary has a root. */
    public LeaderTask primaryRootWatch(BooleanSupplier primaryRunsConsul, Executor executor) {
        return new PrimaryRootWatch(tools, primaryRunsConsul, this::initializeInBackground, executor);
    }

    /** The manager logs a failure and retries. */
    private void initializeInBackground(long term) {
        managerFor(term).ready().whenDone(_ -> {});
    }

    @Override
    public synchronized void stop() {
        if (manager != null) {
            manager.close();
            manager = null;
        }
    }
}
