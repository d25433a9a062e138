package dev.praetor.interop.fault.workload;

/** A workload client. Owned by its thread. */
interface Client extends AutoCloseable {

    /** Performs one operation. Returns false if there was no response, so that the caller can back off. */
    boolean step();

    @Override
    void close();
}
