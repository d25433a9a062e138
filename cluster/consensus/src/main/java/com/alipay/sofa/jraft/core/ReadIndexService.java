package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.ReadOnlyService;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Stops the service behind {@link NodeImpl#readIndex}, which Praetor never calls. It polls for pending reads at the
 * interval of the election jitter, so it would wake an idle server 20 times per second.
 */
public final class ReadIndexService {

    private static final VarHandle SERVICE;

    static {
        try {
            SERVICE = MethodHandles.privateLookupIn(NodeImpl.class, MethodHandles.lookup())
                    .findVarHandle(NodeImpl.class, "readOnlyService", ReadOnlyService.class);
        } catch (ReflectiveOperationException cause) {
            throw new LinkageError("unsupported JRaft version", cause);
        }
    }

    private ReadIndexService() {}

    /** The node must be initialized. Its own shutdown still joins the service. */
    public static void stop(NodeImpl node) {
        ((ReadOnlyService) SERVICE.get(node)).shutdown();
    }
}
