package dev.praetor.interop.migration;

import java.io.IOException;

/**
 * A running program that follows one value in the datacenter. The value is the port of a backend. The test stores it in
 * {@link #KEY}, and as the port of the only instance of the service {@code web}.
 */
@FunctionalInterface
interface Program {
    /** Spring Cloud Consul reads this key as the property {@code greeting.text}. */
    String KEY = "config/application/greeting/text";

    /** Asserts that the program works and uses this value. The caller retries. */
    void assertSees(int value) throws IOException;

    /** Stores the value, if the program has its own data. */
    default void store(int value) throws IOException {}

    /** Passes the program's work to another process, which needs a new lock or token. */
    default void handOver() throws IOException {}

    /** Starts a program that reaches its agent on a port of 127.0.0.1. */
    @FunctionalInterface
    interface Starter {
        Program start(Applications applications, int agentPort) throws IOException;
    }
}
