package dev.praetor.model.catalog;

/** The part of an instance's definition that tells its clients where to connect. Pure. */
public final class Endpoints {

    private Endpoints() {}

    /** Returns an instance with only its ID, name, address and ports. */
    public static NodeService of(NodeService service) {
        return new NodeServiceBuilder()
                .id(service.id())
                .service(service.service())
                .address(service.address())
                .port(service.port())
                .ports(service.ports())
                .socketPath(service.socketPath())
                .build();
    }

    /** Returns whether a successful check of one definition also vouches for the other. */
    public static boolean same(NodeService one, NodeService other) {
        return of(one).equals(of(other));
    }
}
