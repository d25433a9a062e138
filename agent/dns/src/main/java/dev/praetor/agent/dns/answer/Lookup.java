package dev.praetor.agent.dns.answer;

/** The meaning of a name in the agent's domain (semantics.md 10.1 and 10.2). */
public sealed interface Lookup {

    /**
     * The instances of a service.
     *
     * @param tag the required tag, or empty for any
     * @param connect whether to return the service's mesh endpoints instead
     * @param canonical whether the name has a canonical form, which makes its responses worth caching
     * @param gatewayKind if not empty, the kind of the service's gateways to return instead
     * @param peer the peer that exports the service; empty for a local one
     * @param port the name of the port to return; empty for the default port
     */
    record Service(
            String name,
            String tag,
            String datacenter,
            boolean connect,
            boolean canonical,
            String gatewayKind,
            String peer,
            String port)
            implements Lookup {

        public Service(
                String name, String tag, String datacenter, boolean connect, boolean canonical, String gatewayKind) {
            this(name, tag, datacenter, connect, canonical, gatewayKind, "", "");
        }

        public Service(String name, String tag, String datacenter, boolean connect, boolean canonical) {
            this(name, tag, datacenter, connect, canonical, "");
        }

        /** Returns whether the name is {@code _tcp.service}, the parent of the RFC 2782 names. */
        public boolean isProtocolLabel() {
            return name.equals("_tcp") && tag.isEmpty() && !connect && gatewayKind.isEmpty();
        }

        /** Selects a named port. The response is not cached, because a client can query any number of port names. */
        Service withPort(String portName) {
            return new Service(name, tag, datacenter, connect, false, gatewayKind, peer, portName);
        }
    }

    /** The results of a prepared query, by ID or name. */
    record Prepared(String idOrName, String datacenter) implements Lookup {}

    /** A node by its name or ID. */
    record Node(String nameOrId, String datacenter, String peer) implements Lookup {

        public Node(String nameOrId, String datacenter) {
            this(nameOrId, datacenter, "");
        }
    }

    /** An IP address written as hexadecimal digits: 4 or 16 bytes. */
    record Address(byte[] bytes) implements Lookup {}

    /**
     * The virtual IP of a service. Addresses are local to a datacenter, so a datacenter in the name is ignored.
     *
     * @param peer empty for a local service
     */
    record Virtual(String service, String peer) implements Lookup {}

    /** An empty non-terminal, such as {@code service.consul} or {@code dc1.consul}. */
    record EmptyNonTerminal(String datacenter) implements Lookup {}

    /** A name that does not exist. */
    record NotFound() implements Lookup {}
}
