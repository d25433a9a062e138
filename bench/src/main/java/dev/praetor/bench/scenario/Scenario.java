package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Https;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.util.List;

/** A benchmark. It leaves the agent running and may leave data behind under its own names. */
public interface Scenario {

    /** Returns the name used on the command line. */
    String name();

    /** Returns the HTTPS setup that the agent needs. Most scenarios need none. */
    default Https.Access access() {
        return Https.Access.NONE;
    }

    /**
     * Returns whether the agent runs with ACLs enabled. Tokens are limited to their rules, and requests without a token
     * have full access.
     */
    default boolean aclsEnabled() {
        return false;
    }

    /** Returns whether the agent writes an audit log. Such an agent also has ACLs enabled. */
    default boolean isAudited() {
        return false;
    }

    /** Returns whether the agent keeps its history journal, as it does by default. */
    default boolean recordsHistory() {
        return true;
    }

    /** Returns whether the agent needs the service mesh and a gRPC port. */
    default boolean usesMesh() {
        return false;
    }

    /** Returns whether the agent needs the service mesh and a gRPC TLS port for peers. */
    default boolean usesPeering() {
        return false;
    }

    /** Returns whether the servers of a cluster use mutual TLS for RPC and Raft. */
    default boolean encryptsRpc() {
        return false;
    }

    /**
     * Returns whether an unmeasured run on another agent must come first. A short scenario needs one to warm up the
     * load generator, which would otherwise be slower for the first subject than for the second.
     */
    default boolean needsRehearsal() {
        return false;
    }

    /**
     * Runs the benchmark.
     *
     * @throws dev.praetor.bench.load.RequestRejectedException if the agent rejects a required request
     */
    List<Measurement> run(Target target) throws IOException;
}
