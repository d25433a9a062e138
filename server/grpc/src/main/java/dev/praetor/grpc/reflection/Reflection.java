package dev.praetor.grpc.reflection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.grpc.BidiStreamHandler;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.reflection.ReflectionProto.ErrorResponse;
import dev.praetor.grpc.reflection.ReflectionProto.FileDescriptorResponse;
import dev.praetor.grpc.reflection.ReflectionProto.ListServiceResponse;
import dev.praetor.grpc.reflection.ReflectionProto.Request;
import dev.praetor.grpc.reflection.ReflectionProto.Response;
import dev.praetor.grpc.reflection.ReflectionProto.ServiceResponse;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code ServerReflectionInfo}: responds to each request with the service list or the requested file. Thread-safe. */
public final class Reflection implements BidiStreamHandler {

    private final List<Service> services;

    /** Created on first use, which evaluates the table of every message. */
    @GuardedBy("this")
    private @Nullable Descriptors descriptors;

    private Reflection(List<Service> services) {
        this.services = services;
    }

    /** Adds both versions of the reflection service, which describe themselves and the given services. */
    public static void addTo(Methods.Builder methods, List<Service> services) {
        List<Service> versions = List.of(ReflectionProto.V1.service, ReflectionProto.V1_ALPHA.service);
        Reflection reflection = new Reflection(
                Stream.concat(services.stream(), versions.stream()).toList());
        versions.forEach(version -> methods.addBidi(version.fullName() + "/ServerReflectionInfo", reflection));
    }

    @Override
    public Consumer<byte[]> begin(dev.praetor.grpc.Request initialRequest, Responder responder) {
        ReflectionProto proto = ReflectionProto.V1;
        return message -> responder.send(proto.response.frame(respond(proto.request.decode(message))));
    }

    private Response respond(Request request) {
        if (request.fileByFilename() != null) {
            return file(request, request.fileByFilename(), descriptors().file(request.fileByFilename()));
        }
        if (request.fileContainingSymbol() != null) {
            return file(
                    request,
                    request.fileContainingSymbol(),
                    descriptors().fileContaining(request.fileContainingSymbol()));
        }
        if (request.listServices() != null) {
            List<ServiceResponse> names = services.stream()
                    .map(Service::fullName)
                    .sorted()
                    .map(ServiceResponse::new)
                    .toList();
            return new Response(request.host(), request, null, new ListServiceResponse(names), null);
        }
        return error(
                request,
                Code.UNIMPLEMENTED,
                "only list_services, file_by_filename and file_containing_symbol are supported");
    }

    private synchronized Descriptors descriptors() {
        if (descriptors == null) {
            descriptors = new Descriptors(services);
        }
        return descriptors;
    }

    private static Response file(Request request, String name, byte @Nullable [] file) {
        return file == null
                ? error(request, Code.NOT_FOUND, "no definition of " + name)
                : new Response(request.host(), request, new FileDescriptorResponse(List.of(file)), null, null);
    }

    private static Response error(Request request, Code code, String message) {
        return new Response(request.host(), request, null, null, new ErrorResponse(code.number(), message));
    }
}
