package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The fixture of the suites that follow the advice in errors, log lines and {@code status}. Each test starts with one
 * server from {@code init}, and takes commands and paths from the printed text. The scenarios of one test share a
 * cluster, so their order matters.
 */
abstract class RemedyScenarios {
    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    Path directory;

    Node s1;
    Doctor doctor;

    @BeforeEach
    void init() throws Exception {
        s1 = node("s1").init().start();
        doctor = s1.doctor();
        doctor.prepare("kv", "put", "key", "kept");
    }

    @AfterEach
    void stop() {
        nodes.forEach(Node::close);
    }

    Node node(String name) throws IOException {
        nodes.add(new Node(directory, name, "127.0.0." + (nodes.size() + 1)));
        return nodes.getLast();
    }

    void revoke(Node node, String name) {
        eventually(() -> assertThat(doctor.run("members").output()).containsPattern(name + " .* alive"));
        assertThat(doctor.run("force-leave", "-prune", name).output())
                .contains("stop its agent, and try again once it is listed as failed or left");
        node.close();
        eventually(() -> assertThat(doctor.run("members").output()).containsPattern(name + " .* (failed|left)"));
        doctor.prepare("force-leave", "-prune", name);
    }

    /** The advice names only the command, whose own error then says how to prepare the machine. */
    void joinAgain(Node node, String advice, boolean server, String... flags) throws IOException {
        assertThat(advice).containsPattern("join (it|the cluster) again");
        List<String> command = new ArrayList<>(List.of("join", node.configFlag()));
        command.addAll(List.of(flags));
        command.add(doctor.prepare("join-token", "create", "-server=" + server));
        String[] join = command.toArray(String[]::new);

        String steps = doctor.run(join).output();
        node.moveAway(List.of(find("delete (.+?) from /", steps).split(", | and ")));
        if (server) {
            assertThat(steps).contains("On a server, move the contents of that directory");
            node.emptyDataDirectory();
        } else {
            String gossip = "data/" + find("On a client agent, also delete any (\\S+) from the data directory", steps);
            node.moveAway(Files.exists(node.file(gossip)) ? List.of(gossip) : List.of());
        }
        if (flags.length > 0) {
            Files.deleteIfExists(node.file("data/" + find("For a new node name, delete (\\S+)", steps)));
        }
        doctor.prepare(join);
    }

    /** Stops an agent, overwrites a file, and returns the error of the next start. */
    static String damage(Node node, String file) throws IOException {
        node.close();
        Files.writeString(node.file(file), "garbage");
        return node.failToStart();
    }

    /** Runs an agent until it logs a message, and returns that line. */
    static String logUntil(Node node, String message) {
        try (TestAgent process = node.launch()) {
            eventually(() -> assertThat(process.log()).contains(message));
            return find("(.*" + Pattern.quote(message) + ".*)", process.log());
        }
    }

    static String find(String pattern, String text) {
        Matcher match = Pattern.compile(pattern).matcher(text);
        assertThat(match.find()).as("%s in %s", pattern, text).isTrue();
        return match.group(1);
    }

    static String createToken(Doctor doctor, String policy, String rules) {
        doctor.prepare("acl", "policy", "create", "-name=" + policy, "-rules=" + rules);
        return find("SecretID: +(\\S+)", doctor.prepare("acl", "token", "create", "-policy-name=" + policy));
    }

    static void assertHasData(Node node) {
        assertThat(node.doctor().prepare("kv", "get", "key")).isEqualTo("kept");
    }

    /** Unlike {@link #awaitVoter}, works for a process, whose state is not compared with that of another build. */
    void awaitPromotion(String name) {
        eventually(() -> assertThat(doctor.run("operator", "raft", "list-peers").output())
                .containsPattern("\n" + name + " .* true "));
    }

    /** Waits until a server votes under its current ID, and has the same state as the others. */
    static void awaitVoter(Node server, String name) throws IOException {
        String id = Files.readString(server.file("data/node-id"));
        eventually(() -> {
            assertThat(server.doctor().run("operator", "raft", "list-peers").output())
                    .containsPattern("\n" + name + " +" + id + " .* true ");
            assertThat(server.doctor().run("operator", "raft", "verify").output())
                    .contains(name + " agrees");
            assertThat(server.file("data/consensus/repair")).doesNotExist();
        });
        assertHasData(server);
    }
}
