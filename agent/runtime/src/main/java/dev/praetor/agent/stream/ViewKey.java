package dev.praetor.agent.stream;

import dev.praetor.grpc.subscribe.MaterializedInstances;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;

/** The subject of a view: a service's instances or its mesh endpoints, as one token sees them. */
record ViewKey(String service, boolean connect, String token) {

    /** The estimated size in bytes of a view and its stream, without names and instances. */
    private static final int EMPTY_VIEW_BYTES = 3072;

    static ViewKey of(ServiceSpecificRequest request) {
        return new ViewKey(
                request.serviceName(), request.connect(), request.options().token());
    }

    byte[] request(String datacenter) {
        return MaterializedInstances.request(service, connect, token, datacenter);
    }

    /** Returns the estimated size in bytes of an empty view. Its request holds the names too. */
    long bytes() {
        return EMPTY_VIEW_BYTES + 4 * nameBytes();
    }

    long nameBytes() {
        return 2L * (service.length() + token.length());
    }

    /** Returns the same read as a query that any server responds to immediately. */
    ServiceSpecificRequest query(String datacenter) {
        return new ServiceSpecificRequestBuilder()
                .datacenter(datacenter)
                .serviceName(service)
                .connect(connect)
                .options(new QueryOptionsBuilder().token(token).allowStale(true).build())
                .build();
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "ViewKey[" + service + "]";
    }
}
