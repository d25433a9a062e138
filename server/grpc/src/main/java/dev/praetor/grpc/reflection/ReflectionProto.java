package dev.praetor.grpc.reflection;

import static dev.praetor.grpc.proto.Scalar.BYTES;
import static dev.praetor.grpc.proto.Scalar.INT32;
import static dev.praetor.grpc.proto.Scalar.STRING;

import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.proto.Service.Rpc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of the server reflection service. Its two versions differ only in their package. */
final class ReflectionProto {

    record ExtensionRequest(String containingType, int extensionNumber) {}

    record Request(
            String host,
            @Nullable String fileByFilename,
            @Nullable String fileContainingSymbol,
            @Nullable ExtensionRequest fileContainingExtension,
            @Nullable String allExtensionNumbersOfType,
            @Nullable String listServices) {}

    record FileDescriptorResponse(List<byte[]> fileDescriptorProto) {}

    record ServiceResponse(String name) {}

    record ListServiceResponse(List<ServiceResponse> service) {}

    record ErrorResponse(int errorCode, String errorMessage) {}

    record Response(
            String validHost,
            Request originalRequest,
            @Nullable FileDescriptorResponse fileDescriptorResponse,
            @Nullable ListServiceResponse listServicesResponse,
            @Nullable ErrorResponse errorResponse) {}

    static final ReflectionProto V1 = new ReflectionProto("v1");
    static final ReflectionProto V1_ALPHA = new ReflectionProto("v1alpha");

    final MessageType<Request> request;
    final MessageType<Response> response;
    final Service service;

    private ReflectionProto(String version) {
        ProtoFile file =
                new ProtoFile("grpc/reflection/" + version + "/reflection.proto", "grpc.reflection." + version);
        MessageType<ExtensionRequest> extension = file.message("ExtensionRequest", ExtensionRequest.class, fields -> {
            fields.field(1, "containing_type", STRING);
            fields.field(2, "extension_number", INT32);
        });

        request = file.message("ServerReflectionRequest", Request.class, fields -> {
            fields.field(1, "host", STRING);
            fields.oneof("message_request", 3, "file_by_filename", STRING);
            fields.oneof("message_request", 4, "file_containing_symbol", STRING);
            fields.oneof("message_request", 5, "file_containing_extension", extension);
            fields.oneof("message_request", 6, "all_extension_numbers_of_type", STRING);
            fields.oneof("message_request", 7, "list_services", STRING);
        });

        MessageType<FileDescriptorResponse> files = file.message(
                "FileDescriptorResponse",
                FileDescriptorResponse.class,
                fields -> fields.repeated(1, "file_descriptor_proto", BYTES));

        MessageType<ServiceResponse> name =
                file.message("ServiceResponse", ServiceResponse.class, fields -> fields.field(1, "name", STRING));

        MessageType<ListServiceResponse> names = file.message(
                "ListServiceResponse", ListServiceResponse.class, fields -> fields.repeated(1, "service", name));

        MessageType<ErrorResponse> error = file.message("ErrorResponse", ErrorResponse.class, fields -> {
            fields.field(1, "error_code", INT32);
            fields.field(2, "error_message", STRING);
        });

        response = file.message("ServerReflectionResponse", Response.class, fields -> {
            fields.field(1, "valid_host", STRING);
            fields.field(2, "original_request", request);
            fields.oneof("message_response", 4, "file_descriptor_response", files);
            fields.oneof("message_response", 6, "list_services_response", names);
            fields.oneof("message_response", 7, "error_response", error);
        });

        service = file.service("ServerReflection", Rpc.bidiStream("ServerReflectionInfo", request, response));
    }
}
