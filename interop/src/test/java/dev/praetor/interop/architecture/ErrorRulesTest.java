package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.architecture.ThrownErrors.Thrown;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/**
 * Checks that decisions depend on an {@link ErrorCode} and not on a message, which may quote user input. It reads the
 * sources, because ArchUnit sees neither string literals nor variables.
 */
final class ErrorRulesTest {

    private static final Set<String> SHARED_WITH_CLIENT = Set.of("NO_LEADER", "NO_PATH_TO_DATACENTER", "ACL_NOT_FOUND");
    private static final String MESSAGE = "(?:getMessage\\(\\)|ErrorMessages\\.original\\(\\w+\\))";
    private static final String SEARCH = "\\s*\\.(?:contains|startsWith|endsWith|indexOf|matches)\\(";
    private static final Pattern DIRECT_SEARCH = Pattern.compile(MESSAGE + "\\)?" + SEARCH);
    private static final Pattern MESSAGE_VARIABLE = Pattern.compile("String (\\w+) =[^;]*" + MESSAGE);
    private static final Pattern COMPARISON =
            Pattern.compile("\\.(?:contains|startsWith|endsWith|indexOf|equals)\\(\\s*"
                    + "(?:\"([^\"]*)\"|\\w+Errors\\.[A-Z_]+|[\\w.]*NO_(?:LEADER|PATH)\\b)");

    @Test
    void onlyRewordingSearchesTheMessageOfAnException() throws IOException {
        // These reword an error of the operating system, a library or a parser, or strip a fixed prefix.
        assertThat(classesThat(ErrorRulesTest::searchesMessage))
                .as("use ErrorCode.of instead")
                .containsExactlyInAnyOrder(
                        "AclApi",
                        "BindErrors",
                        "CertificateRules",
                        "DatacenterSnapshots",
                        "EnterpriseFields",
                        "ErrorMessages",
                        "Failures",
                        "H2PingProber",
                        "RocksLog",
                        "SocketErrors",
                        "StartRules",
                        "TlsFailure");
    }

    /** Also covers messages that arrive as an argument, a gRPC status or an HTTP body. */
    @Test
    void onlyTheParserComparesTextWithAKnownError() throws IOException {
        // The first recognizes the operating system's "Permission denied".
        assertThat(classesThat(ErrorRulesTest::comparesWithKnownError))
                .as("use ErrorCode instead")
                .containsExactlyInAnyOrder("BindErrors", "ErrorMessages");
    }

    @Test
    void onlyMessagesFromAnotherProcessAreParsed() throws IOException {
        Pattern parsing = Pattern.compile(
                "(ErrorCode|HistoryException)(\\.|::)parse\\b|RpcException(\\.|::)received\\b|new RemoteException\\(");

        assertThat(classesThat(source -> parsing.matcher(source).find()))
                .as("pass the code to the exception, or use RpcException.from")
                .containsExactlyInAnyOrder(
                        // The two exceptions for received messages.
                        "RemoteException",
                        "RpcException",
                        // These read an HTTP response, a gRPC status or an RPC response.
                        "AgentResponse",
                        "CallStream",
                        "ConsulPeering",
                        "HealthView",
                        "InsecureCall",
                        "SnapshotMessages",
                        // This unwraps an error that the leader has recorded.
                        "TicketRouter",
                        // These simulate the network.
                        "MemoryCalls",
                        "MsgpackRouter");
    }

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

    private static boolean searchesMessage(String source) {
        return (source.contains("getMessage") || source.contains("ErrorMessages"))
                && (DIRECT_SEARCH.matcher(source).find()
                        || MESSAGE_VARIABLE
                                .matcher(source)
                                .results()
                                .map(match -> Pattern.compile(
                                        "\\b" + match.group(1) + SEARCH + "|matcher\\(" + match.group(1) + "\\)"))
                                .anyMatch(search -> search.matcher(source).find()));
    }

    private static boolean comparesWithKnownError(String source) {
        return COMPARISON
                .matcher(source)
                .results()
                .anyMatch(match -> match.group(1) == null || ErrorCode.parse(match.group(1)) != ErrorCode.OTHER);
    }

    private static List<String> classesThat(Predicate<String> test) throws IOException {
        List<String> names = new ArrayList<>();
        for (Path file : sources()) {
            if (test.test(Files.readString(file))) {
                names.add(file.getFileName().toString().replace(".java", ""));
            }
        }
        return names;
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
        for (String parent : List.of("..", "../agent", "../grpc", "../sdk")) {
            try (Stream<Path> modules = Files.list(Path.of(parent))) {
                modules.filter(module -> !module.endsWith("bench"))
                        .map(module -> module.resolve("src/main/java"))
                        .filter(Files::isDirectory)
                        .forEach(roots::add);
            }
        }
        return roots;
    }
}
