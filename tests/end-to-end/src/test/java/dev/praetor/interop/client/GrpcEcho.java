package dev.praetor.interop.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.InsecureServerCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** A gRPC server on a free port of 127.0.0.1 that responds to every call with its name. */
final class GrpcEcho implements AutoCloseable {

    private static final MethodDescriptor<String, String> WHO = MethodDescriptor.newBuilder(new Text(), new Text())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("Names/Who")
            .build();

    private final Server server;

    GrpcEcho(String name) throws IOException {
        ServerServiceDefinition names = ServerServiceDefinition.builder("Names")
                .addMethod(WHO, ServerCalls.asyncUnaryCall((request, responses) -> {
                    responses.onNext(name);
                    responses.onCompleted();
                }))
                .build();
        server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), InsecureServerCredentials.create())
                .addService(names)
                .build()
                .start();
    }

    /** Makes a call on the channel and returns the name of the server that handled it. */
    static String serverName(Channel channel) {
        return ClientCalls.blockingUnaryCall(channel, WHO, CallOptions.DEFAULT, "");
    }

    int port() {
        return server.getPort();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {

        @Override
        public InputStream stream(String message) {
            return new ByteArrayInputStream(message.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(InputStream message) {
            try {
                return new String(message.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException cause) {
                throw new UncheckedIOException(cause);
            }
        }
    }
}
