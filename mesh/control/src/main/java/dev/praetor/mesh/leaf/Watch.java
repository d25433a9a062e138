package dev.praetor.mesh.leaf;

/** A subscription to a changing value. */
@FunctionalInterface
public interface Watch extends AutoCloseable {

    /** Receives values in order, one call at a time, on any thread. Must not block. */
    interface Listener<T> {

        void changed(T value);

        /** Reports that there is no usable value. The watch stays open and keeps trying. */
        void failed(Throwable cause);
    }

    /** Ends the subscription. A call that another thread is about to make may still arrive. Idempotent. */
    @Override
    void close();
}
