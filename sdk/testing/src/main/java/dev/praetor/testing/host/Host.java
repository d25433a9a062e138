package dev.praetor.testing.host;

/** Runs the servers of a test. Thread-safe; requests are handled one at a time. */
public interface Host extends AutoCloseable {

    /** The minimum Java version for the servers. */
    int JAVA = 25;

    /**
     * Executes a request.
     *
     * @param words the request name and its arguments
     * @return the response
     * @throws IllegalArgumentException if the request fails
     */
    String call(String... words);

    /** Stops the servers. Idempotent. */
    @Override
    void close();

    /** Returns an in-process host if this JVM is recent enough, and a subprocess host otherwise. */
    static Host open() {
        return Runtime.version().feature() >= JAVA ? new InProcessHost() : new SubprocessHost(JavaHome.find());
    }
}
