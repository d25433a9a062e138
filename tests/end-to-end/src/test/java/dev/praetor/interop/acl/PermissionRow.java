package dev.praetor.interop.acl;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RealConsul;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * A row of a permissions table.
 *
 * @param subject the endpoint or kind of DNS query
 * @param request the request to send
 * @param rule the resource and its name, if any, or {@code open}
 * @param access the minimum sufficient access level
 * @param deniedOutcome the outcome with less access
 * @param named the name that is filtered out or appears in the error, if it differs from the rule's
 * @param pending whether Praetor does not implement the row yet
 * @param extraRules additional required rules
 */
record PermissionRow(
        String subject,
        String request,
        String rule,
        String access,
        String deniedOutcome,
        String named,
        boolean pending,
        String extraRules) {

    private static final String OPEN = "open";
    private static final String LATER = "later ";
    private static final Map<String, Integer> LEVELS = Map.of("deny", 0, "read", 1, "list", 2, "write", 3);

    /** Rules for a row's resource, and whether they are sufficient. */
    record Grant(String rules, boolean allows) {}

    /** Reads a table from the test resources of the {@code agent} module, whose tests check that it is complete. */
    static List<PermissionRow> of(String table) {
        try {
            return Files.readAllLines(Executable.root()
                            .resolve("agent/runtime/src/test/resources/dev/praetor/agent")
                            .resolve(table))
                    .stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(PermissionRow::parse)
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static PermissionRow parse(String line) {
        String[] cells = line.split(" \\| ", -1);
        if (cells.length < 4) {
            return new PermissionRow(
                    cells[0], cells.length == 2 ? "" : cells[1], cells[cells.length - 1], "", "", "", false, "");
        }
        boolean pending = cells[4].startsWith(LATER);
        String[] without = (cells[4].substring(pending ? LATER.length() : 0) + " ").split(" ", 2);
        String extraRules = cells.length > 5 ? cells[5] : "";
        return new PermissionRow(
                cells[0], cells[1], cells[2], cells[3], without[0], without[1].strip(), pending, extraRules);
    }

    /** Returns a test of the row. A row marked as later must still fail on Praetor. */
    DynamicTest test(@Nullable RealConsul consul, ThrowingConsumer<PermissionRow> check) {
        return DynamicTest.dynamicTest(subject + " " + request + " by " + rule + ":" + access, () -> {
            if (pending && consul == null) {
                assertThatThrownBy(() -> check.accept(this))
                        .as("the row holds now: it is no longer for later")
                        .isInstanceOf(AssertionError.class);
                return;
            }
            check.accept(this);
        });
    }

    boolean isOpen() {
        return rule.equals(OPEN);
    }

    String resource() {
        return rule.split(" ", 2)[0].replace("_prefix", "");
    }

    /** Empty for a resource without names. */
    String name() {
        String[] parts = rule.split(" ", 2);
        return parts.length == 1 ? "" : parts[1];
    }

    /** Returns the name that is filtered out or appears in the error when permission is missing, or an empty string. */
    String deniedName() {
        return named.isEmpty() ? name() : named;
    }

    /** Returns every level as an exact rule and as a prefix rule, plus exact rules that override a prefix rule. */
    List<Grant> grants() {
        List<Grant> grants = new ArrayList<>();
        for (String level : levels()) {
            boolean allows = Objects.requireNonNull(LEVELS.get(level)) >= Objects.requireNonNull(LEVELS.get(access));
            grants.add(new Grant(exactRule(level), allows));
            if (!name().isEmpty()) {
                grants.add(new Grant(prefixRule(level), allows));
            }
        }
        if (!name().isEmpty()) {
            grants.add(new Grant(prefixRule("write") + " " + exactRule("deny"), false));
            grants.add(new Grant(prefixRule("deny") + " " + exactRule("write"), true));
        }
        return grants;
    }

    private List<String> levels() {
        if (deniedOutcome.equals("masked")) {
            return List.of("read", "write");
        }
        return resource().equals("key") ? List.of("deny", "read", "list", "write") : List.of("deny", "read", "write");
    }

    /** Returns the row's own rule at the given access level. */
    private String exactRule(String level) {
        if (name().isEmpty() && !rule.endsWith("_prefix")) {
            return rule + " = \"" + level + "\"";
        }
        return named(rule.split(" ", 2)[0], name(), level);
    }

    private String prefixRule(String level) {
        return named(resource() + "_prefix", name().substring(0, 1), level);
    }

    /** Intention permissions are part of service rules. */
    private static String named(String kind, String name, String level) {
        return kind.startsWith("intention")
                ? kind.replace("intention", "service") + " \"" + name + "\" { policy = \"deny\" intentions = \"" + level
                        + "\" }"
                : kind + " \"" + name + "\" { policy = \"" + level + "\" }";
    }
}
