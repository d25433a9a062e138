package dev.praetor.mesh.ads;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import java.nio.ByteBuffer;
import java.util.List;

/** A {@code DeltaDiscoveryResponse}. */
record DeltaResponse(ResourceType type, List<Resource> resources, List<String> removed, String nonce) {

    /** Encodes the response with its gRPC prefix. */
    byte[] frame() {
        return new MessageWriter().framed(this, (out, _) -> write(out)).toByteArray();
    }

    private void write(MessageWriter out) {
        resources.forEach(resource -> out.message(2, resource, DeltaResponse::writeResource));
        out.string(4, type.typeUrl()).string(5, nonce);
        removed.forEach(name -> out.oneOf(6, name));
    }

    private static void writeResource(MessageWriter out, Resource resource) {
        out.string(1, resource.version())
                .message(2, resource, DeltaResponse::writeAny)
                .string(3, resource.name());
    }

    private static void writeAny(MessageWriter out, Resource resource) {
        ByteBuffer value = ByteBuffer.allocate(resource.size());
        resource.parts().forEach(part -> value.put(part.buffer()));
        out.string(1, resource.type().typeUrl()).bytes(2, value.array());
    }
}
