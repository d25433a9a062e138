package dev.praetor.agent.stream;

import dev.praetor.grpc.subscribe.MaterializedInstances;
import dev.praetor.grpc.subscribe.Subscribe;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import java.util.stream.Stream;

/**
 * The subject of a view: a service's instances or its mesh endpoints, as one token sees them.
 *
 * @param datacenter empty for the agent's own
 * @param peer empty unless the service is imported
 */
record ViewKey(String service, boolean connect, String token, String datacenter, String peer) {

    /** The estimated size in bytes of a view and its stream, without names and instances. */
    static final int EMPTY_VIEW_BYTES = 3072;

    ViewKey(String service, boolean connect, String token) {
        this(service, connect, token, "", "");
    }

    /** Ignores the request's datacenter and peer. */
    static ViewKey of(ServiceSpecificRequest request) {
        return new ViewKey(
                request.serviceName(), request.connect(), request.options().token());
    }

    static ViewKey of(ServiceSpecificRequest request, String ownDatacenter) {
        String datacenter = request.datacenter().equals(ownDatacenter) ? "" : request.datacenter();
        return new ViewKey(
                request.serviceName(), request.connect(), request.options().token(), datacenter, request.peerName());
    }

    boolean isRemote() {
        return !datacenter.isEmpty();
    }

    /** Returns whether the service is registered in this datacenter's own catalog. */
    boolean isLocal() {
        return !isRemote() && peer.isEmpty();
    }

    boolean hasOverlongName() {
        return Stream.of(service, token, datacenter, peer).anyMatch(name -> name.length() > Subscribe.MAX_NAME_LENGTH);
    }

    byte[] request(String ownDatacenter) {
        return MaterializedInstances.request(service, connect, peer, token, isRemote() ? datacenter : ownDatacenter);
    }

    /** Returns the estimated size in bytes of an empty view. Its request holds the names too. */
    long bytes() {
        return EMPTY_VIEW_BYTES + 4 * nameBytes();
    }

    long nameBytes() {
        return 2L * (service.length() + token.length() + datacenter.length() + peer.length());
    }

    /** Returns the same read as a query that any server responds to immediately. */
    ServiceSpecificRequest query(String ownDatacenter) {
        return new ServiceSpecificRequestBuilder()
                .datacenter(isRemote() ? datacenter : ownDatacenter)
                .peerName(peer)
                .serviceName(service)
                .connect(connect)
                .options(staleOptions())
                .build();
    }

    QueryOptions staleOptions() {
        return new QueryOptionsBuilder().token(token).allowStale(true).build();
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "ViewKey[" + service + "]";
    }
}
