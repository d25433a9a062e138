package dev.praetor.agent.connect;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Time;
import dev.praetor.mesh.leaf.LeafKey;
import dev.praetor.mesh.leaf.LeafManager;
import dev.praetor.mesh.leaf.LeafSigner;
import dev.praetor.mesh.leaf.LeafTelemetry;
import dev.praetor.mesh.leaf.RootsWatch;
import dev.praetor.mesh.leaf.SavedLeaf;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.settings.QueryTimes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The agent's roots watch and leaf manager, which are created on first use. Thread-safe. */
public final class MeshCertificates implements AutoCloseable {

    private final Router router;
    private final LocalPermissions permissions;
    private final String datacenter;
    private final QueryTimes times;
    private final Time time;
    private final Executor executor;
    private final LeafTelemetry telemetry;

    @GuardedBy("this")
    private @Nullable Started started;

    private record Started(RootsWatch roots, LeafManager leaves) {}

    /**
     * @param executor generates private keys
     */
    public MeshCertificates(
            Router router,
            LocalPermissions permissions,
            String datacenter,
            QueryTimes times,
            Time time,
            Executor executor,
            LeafTelemetry telemetry) {
        this.router = router;
        this.permissions = permissions;
        this.datacenter = datacenter;
        this.times = times;
        this.time = time;
        this.executor = executor;
        this.telemetry = telemetry;
    }

    public RootsWatch roots() {
        return start().roots();
    }

    public LeafManager leaves() {
        return start().leaves();
    }

    /** Reads the certificate of a service in the local datacenter, as a blocking query on its modify index. */
    public Reply<IssuedCert> read(String service, QueryOptions options) {
        return read(datacenter, service, options);
    }

    /** Reads a certificate that is signed in the given datacenter. */
    public Reply<IssuedCert> read(String inDatacenter, String service, QueryOptions options) {
        return read(LeafKey.service(inDatacenter, service), options);
    }

    /** Reads a certificate of any kind. */
    public Reply<IssuedCert> read(LeafKey key, QueryOptions options) {
        return leaves().read(key, options.token(), options.minQueryIndex(), times.of(options.maxQueryTime()));
    }

    /** See {@link LeafManager#resume}. */
    public void resume(List<SavedLeaf> saved) {
        if (!saved.isEmpty()) {
            leaves().resume(saved);
        }
    }

    /** Returns the certificates to keep across a restart. Blocks briefly. */
    public List<SavedLeaf> saved() {
        try {
            return isStarted() ? leaves().saved().await() : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** See {@link LeafManager#failingRenewals}. */
    public Reply<List<LeafKey>> failingRenewals() {
        return isStarted() ? leaves().failingRenewals() : Reply.of(List.of());
    }

    private synchronized boolean isStarted() {
        return started != null;
    }

    private synchronized Started start() {
        if (started == null) {
            RootsWatch roots = new RootsWatch(new RootsQuery(router, datacenter, times, time)::follow);
            LeafManager leaves = new LeafManager(
                    roots,
                    telemetry.counting(LeafSigner.of(router, executor)),
                    permissions::of,
                    time.clock(),
                    time.timers(),
                    new Random());
            telemetry.observe(leaves);
            started = new Started(roots, leaves);
        }
        return started;
    }

    @Override
    public synchronized void close() {
        if (started != null) {
            started.leaves().close();
        }
    }
}
