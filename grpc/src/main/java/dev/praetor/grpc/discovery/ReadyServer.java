package dev.praetor.grpc.discovery;

import dev.praetor.grpc.proto.MessageWriter;

/**
 * A server that is ready for clients.
 *
 * @param id the node ID
 * @param address the LAN address, without a port
 * @param wanAddress the address for clients in other networks
 * @param version the server's version
 */
record ReadyServer(String id, String address, String wanAddress, String version) {

    void write(MessageWriter out, boolean wan) {
        out.text(1, id).text(2, wan ? wanAddress : address).text(3, version);
    }
}
