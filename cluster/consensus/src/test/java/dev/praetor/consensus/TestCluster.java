package dev.praetor.consensus;

import java.util.List;

/** A cluster in this JVM, for the contract tests. */
interface TestCluster extends AutoCloseable {

    /** A running member and its recorded callbacks. */
    record TestNode(String id, Consensus consensus, Recorder recorder) {}

    /** Starts or restarts a member. The members named when the cluster was created are its initial voters. */
    TestNode start(String id);

    /** Restarts a stopped member with no data and no initial voters. */
    TestNode startEmpty(String id);

    /** Partitions a member from all others. */
    void isolate(String id);

    void heal();

    /** Returns the initial voters, in order. */
    List<String> ids();

    @Override
    void close();
}
