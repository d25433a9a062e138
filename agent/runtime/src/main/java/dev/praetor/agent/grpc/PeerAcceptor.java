package dev.praetor.agent.grpc;

import dev.praetor.grpc.peering.PeerPort;
import dev.praetor.rpc.ChannelTakeover;
import java.util.function.Supplier;

/**
 * Accepts peers on a server's TLS port.
 *
 * @param service accepts their connections; called for each one
 */
public record PeerAcceptor(PeerPort port, Supplier<ChannelTakeover> service) {}
