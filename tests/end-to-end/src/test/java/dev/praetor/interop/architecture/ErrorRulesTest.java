package dev.praetor.interop.architecture;

import static dev.praetor.interop.architecture.CodeRules.anyMethod;
import static dev.praetor.interop.architecture.CodeRules.forbid;
import static dev.praetor.interop.architecture.CodeRules.uses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.architecture.ThrownErrors.Thrown;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.history.HistoryException;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.RemoteException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/** Checks that decisions depend on an {@link ErrorCode} and not on a message, which may quote user input. */
@AnalyzeClasses(packages = "dev.praetor", importOptions = ImportOption.DoNotIncludeTests.class)
final class ErrorRulesTest {

    private static final Set<String> SHARED_WITH_CLIENT = Set.of("NO_LEADER", "NO_PATH_TO_DATACENTER", "ACL_NOT_FOUND");
    private static final String[] COMPARISONS = {"contains", "startsWith", "endsWith", "indexOf", "equals"};

    @ArchTest
    static final ArchRule onlyForeignErrorsAreRecognizedByTheirMessage = forbid(
            "search an exception's message instead of using ErrorCode.of",
            anyMethod(uses(Throwable.class, "getMessage").or(uses(ErrorMessages.class, "original")))
                    .and(type -> Bytecode.flows(
                            type,
                            Bytecode.calls("getMessage", "original"),
                            Bytecode.calls("contains", "startsWith", "endsWith", "indexOf", "matches", "matcher"))),
            Violations.class,
            // These reword an error of the operating system, a library or a parser, or strip a fixed prefix.
            "AclApi",
            "BindErrors",
            "Causes",
            "CertificateRules",
            "DatacenterSnapshots",
            "DocumentParser",
            "EnterpriseFields",
            "ErrorMessages",
            "Failures",
            "H2PingProber",
            "LockStore",
            "RocksLog",
            "SnapshotReadResult",
            "SocketErrors",
            "StartRules",
            "StreamBody",
            "TlsFailure",
            // The operating system or a library reports these conditions only as text.
            "DurableFile",
            "LoadBalancingInterceptor",
            "net\\.Probe",
            "Remedies",
            "SnapshotRetries");

    /** Also covers messages that arrive as an argument, a gRPC status or an HTTP body. */
    @ArchTest
    static final ArchRule onlyTheParserComparesTextWithAKnownError = forbid(
            "compare text with a known error instead of using ErrorCode",
            anyMethod(uses(String.class, COMPARISONS))
                    .and(type -> Bytecode.passes(type, ErrorRulesTest::isKnownError, COMPARISONS)),
            Violations.class,
            "ErrorMessages",
            // This recognizes the operating system's "Permission denied".
            "BindErrors");

    @ArchTest
    static final ArchRule onlyMessagesFromAnotherProcessAreParsed = forbid(
            "parse an error message instead of passing its code or using RpcException.from",
            anyMethod(uses(ErrorCode.class, "parse")
                    .or(uses(HistoryException.class, "parse"))
                    .or(uses(RpcException.class, "received"))
                    .or(uses(RemoteException.class, "<init>"))),
            Violations.class,
            // The exceptions for received messages.
            "HistoryException",
            "RemoteException",
            "RpcException",
            // These read an HTTP response, a gRPC status or an RPC response.
            "AgentResponse",
            "CallStream",
            "ConsulPeering",
            "HealthView",
            "StreamEnds",
            "InsecureCall",
            "SnapshotMessages",
            // This unwraps an error that the leader has recorded.
            "TicketRouter",
            // These simulate the network.
            "MemoryCalls",
            "MsgpackRouter");

    /** Otherwise the outcome of a request would depend on which agent received it. */
    @Test
    void everyThrownMessageParsesBackToItsCode() throws IOException, ReflectiveOperationException {
        List<Thrown> errors = ThrownErrors.in(sources());
        Method clientTable =
                Class.forName("dev.praetor.client.http.AgentError").getDeclaredMethod("parse", String.class);
        clientTable.setAccessible(true);

        SoftAssertions softly = new SoftAssertions();
        for (Thrown error : errors) {
            for (String message : List.of(error.message(), ErrorMessages.FORWARDED + error.message())) {
                softly.assertThat(ErrorCode.parse(message)).as("%s", error).isEqualTo(error.code());
                String inClient = clientTable.invoke(null, message).toString();
                softly.assertThat(SHARED_WITH_CLIENT.contains(inClient) ? inClient : "")
                        .as("%s in the Java client", error)
                        .isEqualTo(nameInClient(error.code()));
            }
        }
        softly.assertAll();
        assertThat(errors)
                .filteredOn(error -> error.message().startsWith("No cluster leader: "))
                .extracting(Thrown::file)
                .contains("ConsulLeader", "PhaseGate", "RequestSwitch", "SwitchedTokens", "WriteBarrier");
    }

    private static String nameInClient(ErrorCode code) {
        String name = code.isAclNotFound() ? "ACL_NOT_FOUND" : code.name();
        return SHARED_WITH_CLIENT.contains(name) ? name : "";
    }

    private static boolean isKnownError(Object constant) {
        return constant instanceof String text && ErrorCode.parse(text) != ErrorCode.OTHER;
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path root : sourceRoots()) {
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        return sources;
    }

    private static List<Path> sourceRoots() throws IOException {
        List<Path> roots = new ArrayList<>();
        for (String parent : List.of(".", "core", "cluster", "server", "mesh", "agent", "sdk")) {
            try (Stream<Path> modules = Files.list(Executable.root().resolve(parent))) {
                modules.map(module -> module.resolve("src/main/java"))
                        .filter(Files::isDirectory)
                        .forEach(roots::add);
            }
        }
        return roots;
    }

    /** Breaks every rule. */
    static final class Violations {
        boolean hasNoLeader(RuntimeException error) {
            String message = String.valueOf(error.getMessage());
            return message.contains("No cluster leader") || ErrorCode.parse(message) == ErrorCode.NO_LEADER;
        }
    }
}
