package dev.praetor.grpc.reflection;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.acl.AclProto;
import dev.praetor.grpc.dns.DnsProto;
import dev.praetor.grpc.support.GrpcClient;
import dev.praetor.grpc.support.GrpcServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests server reflection by parsing its responses with Google's library. */
final class ReflectionTest {

    private static final String METHOD = "grpc.reflection.v1.ServerReflection/ServerReflectionInfo";

    private static Methods methods() {
        Methods.Builder methods = new Methods.Builder();
        Reflection.addTo(methods, List.of(AclProto.SERVICE, DnsProto.SERVICE));
        return methods.build();
    }

    private static FileDescriptor parseDescriptor(byte[] file)
            throws InvalidProtocolBufferException, DescriptorValidationException {
        return FileDescriptor.buildFrom(FileDescriptorProto.parseFrom(file), new FileDescriptor[0]);
    }

    /** Uses the reflection service's own descriptors to build requests and parse responses. */
    @Test
    void responsesMatchTheirOwnDescriptor() throws Exception {
        try (GrpcServer server = new GrpcServer(methods());
                GrpcClient client = new GrpcClient(server.address())) {
            MethodDescriptor method = parseDescriptor(new Descriptors(List.of(ReflectionProto.V1.service))
                            .file("grpc/reflection/v1/reflection.proto"))
                    .findServiceByName("ServerReflection")
                    .findMethodByName("ServerReflectionInfo");
            GrpcClient.Call call = client.openStream(METHOD);
            assertThat(query(call, method, "list_services", "*").toString())
                    .contains("hashicorp.consul.acl.ACLService", "grpc.reflection.v1alpha.ServerReflection");
            DynamicMessage found =
                    query(call, method, "file_containing_symbol", "hashicorp.consul.acl.ACLService.Login");
            DynamicMessage file =
                    (DynamicMessage) found.getField(method.getOutputType().findFieldByName("file_descriptor_response"));
            ByteString content = (ByteString)
                    file.getRepeatedField(file.getDescriptorForType().findFieldByNumber(1), 0);
            assertThat(parseDescriptor(content.toByteArray()).getPackage()).isEqualTo("hashicorp.consul.acl");
            assertThat(query(call, method, "file_by_filename", "hashicorp/consul/dns.proto")
                            .toString())
                    .contains("QueryRequest");
            assertThat(query(call, method, "file_containing_symbol", "a.v1.One").toString())
                    .contains("error_code: 5", "no definition of a.v1.One");
            call.finish();
            assertThat(call.end().isOk()).isTrue();
        }
    }

    @Test
    void respondsOnlyToTheLastOfManyRequestFields() throws Exception {
        MessageWriter request = new MessageWriter();
        for (int count = 0; count < 10_000; count++) {
            request.oneOf(7, "");
        }
        try (GrpcServer server = new GrpcServer(methods());
                GrpcClient client = new GrpcClient(server.address())) {
            GrpcClient.Call call = client.openStream(METHOD);
            call.send(request.string(3, "hashicorp/consul/dns.proto").toByteArray());
            UnknownFieldSet response = UnknownFieldSet.parseFrom(call.message());
            assertThat(response.asMap()).containsOnlyKeys(2, 4);
            assertThat(response.getField(4).getLengthDelimitedList()).hasSize(1);
        }
    }

    private static DynamicMessage query(GrpcClient.Call call, MethodDescriptor method, String field, String value)
            throws IOException {
        call.send(DynamicMessage.newBuilder(method.getInputType())
                .setField(method.getInputType().findFieldByName(field), value)
                .build()
                .toByteArray());
        return DynamicMessage.parseFrom(method.getOutputType(), call.message());
    }
}
