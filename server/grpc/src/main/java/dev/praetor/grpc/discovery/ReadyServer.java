package dev.praetor.grpc.discovery;

/**
 * A server that is ready for clients.
 *
 * @param id the node ID
 * @param address the LAN address, without a port
 * @param wanAddress the address for clients in other networks
 * @param version the server's version
 */
record ReadyServer(String id, String address, String wanAddress, String version) {

    DiscoveryProto.Server toMessage(boolean wan) {
        return new DiscoveryProto.Server(id, wan ? wanAddress : address, version);
    }
}
