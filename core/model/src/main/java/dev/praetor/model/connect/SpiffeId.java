package dev.praetor.model.connect;

import java.util.Locale;

/** The identity in a mesh certificate (semantics.md 12.2). */
public sealed interface SpiffeId {

    /** The only partition and namespace. */
    String DEFAULT = "default";

    /** Returns the trust domain. */
    String host();

    /** Returns the ID as a URI, escaped as Go escapes it. */
    String uri();

    /**
     * Parses a URI.
     *
     * @throws IllegalArgumentException with Consul's message if it is not a known kind of SPIFFE ID
     */
    static SpiffeId parse(String uri) {
        return SpiffeUris.parse(uri);
    }

    /** A service, or the sidecar proxy that represents it. */
    record Service(String host, String partition, String namespace, String datacenter, String service)
            implements SpiffeId {

        /** A regular expression for the path of any service's ID, in the one spelling that intentions match. */
        public static final String CANONICAL_PATH = "/ns/default/dc/[-\\w.]+/svc/" + SpiffeUris.CANONICAL_SEGMENT;

        /** Like {@link #CANONICAL_PATH}, with the partitions and namespaces of a Consul Enterprise peer. */
        public static final String ENTERPRISE_PATH =
                "(?:/ap/[-\\w]+)?/ns/[-\\w]+/dc/[-\\w.]+/svc/" + SpiffeUris.CANONICAL_SEGMENT;

        public Service(String host, String datacenter, String service) {
            this(host, DEFAULT, DEFAULT, datacenter, service);
        }

        @Override
        public String uri() {
            return SpiffeUris.format(host, partition, "/ns/" + namespace + "/dc/" + datacenter + "/svc/" + service);
        }
    }

    /** A client agent. */
    record Agent(String host, String partition, String datacenter, String node) implements SpiffeId {

        /** The host that an agent uses before it knows the trust domain. The CA replaces it. */
        public static final String UNKNOWN_HOST = "dummy.trustdomain";

        public Agent(String host, String datacenter, String node) {
            this(host, DEFAULT, datacenter, node);
        }

        @Override
        public String uri() {
            return SpiffeUris.format(host, partition, "/agent/client/dc/" + datacenter + "/id/" + node);
        }
    }

    /** The servers of a datacenter, as their peers see them. It grants no access to the server port. */
    record Server(String host, String datacenter) implements SpiffeId {

        @Override
        public String uri() {
            return SpiffeUris.format(host, DEFAULT, "/agent/server/dc/" + datacenter);
        }
    }

    /** The mesh gateways of a datacenter. */
    record MeshGateway(String host, String partition, String datacenter) implements SpiffeId {

        public MeshGateway(String host, String datacenter) {
            this(host, DEFAULT, datacenter);
        }

        @Override
        public String uri() {
            return SpiffeUris.format(host, partition, "/gateway/mesh/dc/" + datacenter);
        }
    }

    /** A CA: the trust domain without a path. */
    record Signing(String host) implements SpiffeId {

        public static Signing ofCluster(String clusterId) {
            return new Signing(clusterId.toLowerCase(Locale.ROOT) + ".consul");
        }

        /** Returns the first label of the host. */
        public String clusterId() {
            int dot = host.indexOf('.');
            return dot < 0 ? host : host.substring(0, dot);
        }

        @Override
        public String uri() {
            return SpiffeUris.format(host, DEFAULT, "");
        }
    }
}
