package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that decisions depend on an {@link ErrorCode} and not on a message, which may quote user input. It reads the
 * sources, because ArchUnit sees neither string literals nor variables.
 */
final class ErrorRulesTest {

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
                        "AwsClients",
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
        for (Path root : sourceRoots()) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (test.test(Files.readString(file))) {
                        names.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }
        return names;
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
