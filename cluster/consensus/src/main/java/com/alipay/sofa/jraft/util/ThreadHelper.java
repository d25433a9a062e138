package com.alipay.sofa.jraft.util;

/**
 * Replaces JRaft's class of the same name, which a stopping leader uses while it waits for a replicator. The original
 * supports Java 8 by generating this call with ASM, which Praetor does not ship.
 */
public final class ThreadHelper {

    private ThreadHelper() {}

    public static void onSpinWait() {
        Thread.onSpinWait();
    }
}
