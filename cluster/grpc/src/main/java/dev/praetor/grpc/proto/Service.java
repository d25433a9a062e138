package dev.praetor.grpc.proto;

import java.util.List;

/** The definition of a gRPC service. */
public record Service(ProtoFile file, String name, List<Rpc> methods) {

    /** The definition of a method. */
    public record Rpc(
            String name,
            MessageType<?> request,
            MessageType<?> response,
            boolean clientStreaming,
            boolean serverStreaming) {

        public static Rpc unary(String name, MessageType<?> request, MessageType<?> response) {
            return new Rpc(name, request, response, false, false);
        }

        public static Rpc serverStream(String name, MessageType<?> request, MessageType<?> response) {
            return new Rpc(name, request, response, false, true);
        }

        public static Rpc bidiStream(String name, MessageType<?> request, MessageType<?> response) {
            return new Rpc(name, request, response, true, true);
        }
    }

    public String fullName() {
        return file.qualify(name);
    }
}
