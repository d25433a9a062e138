package dev.praetor.grpc.reflection;

import dev.praetor.grpc.BidiStreamHandler;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.grpc.proto.MessageWriter;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * {@code ServerReflectionInfo}: responds to each request with the service list or the requested file.
 *
 * @param services the full names of the port's services
 */
public record Reflection(List<String> services) implements BidiStreamHandler {

    /** The names of both versions of the service, which use the same messages. */
    public static final List<String> NAMES =
            List.of("grpc.reflection.v1.ServerReflection", "grpc.reflection.v1alpha.ServerReflection");

    private static final int HOST = 1;
    private static final int FILE_BY_NAME = 3;
    private static final int FILE_BY_SYMBOL = 4;
    private static final int LIST_SERVICES = 7;

    private static final int FILE = 4;
    private static final int SERVICES = 6;
    private static final int ERROR = 7;

    @Override
    public Consumer<byte[]> begin(Responder responder) {
        return request -> responder.send(
                new MessageWriter().framed(request, this::respond).toByteArray());
    }

    /** The request's kinds form a oneof: the last one applies, and a request gets exactly one response. */
    private void respond(MessageWriter out, byte[] request) {
        MessageReader in = new MessageReader(request);
        String host = "";
        int kind = 0;
        String argument = "";
        for (int field = in.next(); field != 0; field = in.next()) {
            if (field == HOST) {
                host = in.textOr(host);
            } else if (field >= FILE_BY_NAME && field <= LIST_SERVICES && in.isDelimited()) {
                kind = field;
                argument = in.text();
            }
        }
        out.text(HOST, host).content(2, request);
        respond(out, kind, argument);
    }

    private void respond(MessageWriter out, int kind, String argument) {
        switch (kind) {
            case FILE_BY_NAME -> file(out, argument, file -> file.name().equals(argument));
            case FILE_BY_SYMBOL -> file(out, argument, file -> file.defines(argument));
            case LIST_SERVICES ->
                out.message(
                        SERVICES,
                        services,
                        (list, names) -> list.messages(1, names, (service, name) -> service.text(1, name)));
            default ->
                writeError(
                        out,
                        Code.UNIMPLEMENTED,
                        "only list_services, file_by_filename and file_containing_symbol are supported");
        }
    }

    private static void file(MessageWriter out, String wanted, Predicate<ProtoFile> matches) {
        for (ProtoFile file : Definitions.ALL) {
            if (matches.test(file)) {
                out.message(FILE, file, (respond, found) -> respond.content(1, found.bytes()));
                return;
            }
        }
        writeError(out, Code.NOT_FOUND, "no definition of " + wanted);
    }

    private static void writeError(MessageWriter out, Code code, String text) {
        out.message(ERROR, text, (error, why) -> error.number(1, code.number()).text(2, why));
    }
}
