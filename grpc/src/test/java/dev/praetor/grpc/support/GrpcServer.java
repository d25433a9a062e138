package dev.praetor.grpc.support;

import dev.praetor.base.reply.Reply;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.http2.GrpcPort;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import java.io.IOException;
import java.net.InetSocketAddress;

/** A loopback server port that serves gRPC. */
public final class GrpcServer implements AutoCloseable {

    private final Loops loops = Loops.create(2);
    private final GrpcPort grpc;
    private final ServerPort port;
    private final InetSocketAddress address;

    public GrpcServer(Methods methods, GrpcLimits limits) throws IOException {
        grpc = new GrpcPort(methods, limits);
        PortServices services = new PortServices((_, _, _) -> Reply.of(new byte[0])).takeover(PortProtocol.GRPC, grpc);
        port = new ServerPort(loops, services, () -> PortLimits.DEFAULT, TransportSecurity.PLAIN, RpcObserver.NONE);
        address = port.bind(new InetSocketAddress("127.0.0.1", 0));
    }

    public GrpcServer(Methods methods) throws IOException {
        this(methods, GrpcLimits.DEFAULT);
    }

    public long memoryInUse() {
        return grpc.memoryInUse();
    }

    public InetSocketAddress address() {
        return address;
    }

    @Override
    public void close() {
        port.close();
        loops.close();
    }
}
