package dev.praetor.interop.fault.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A process that keeps a set of namespaces alive until its standard input closes. It exits whenever the test process
 * does, which removes all mounts and network settings in the namespaces. Needs no privileges if user namespaces are
 * enabled.
 */
final class NamespaceHolder implements Closeable {

    private static final String READY = "ready";

    private final Process process;

    private NamespaceHolder(Process process) {
        this.process = process;
    }

    /** Creates user, network and mount namespaces in which the current user is root. */
    static NamespaceHolder root() throws IOException {
        return start(List.of("unshare", "--user", "--map-root-user", "--net", "--mount"));
    }

    /** Creates new network and mount namespaces in the same user namespace. */
    NamespaceHolder child() throws IOException {
        return start(enter(List.of("unshare", "--net", "--mount")));
    }

    private static NamespaceHolder start(List<String> prefix) throws IOException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("sh", "-c", "ip link set lo up && echo " + READY + " && exec cat"));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        byte[] output = process.getInputStream().readNBytes(READY.length() + 1);
        if (!new String(output, StandardCharsets.UTF_8).startsWith(READY)) {
            process.destroyForcibly();
            throw new IOException("no namespaces: " + new String(output, StandardCharsets.UTF_8)
                    + new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        }
        return new NamespaceHolder(process);
    }

    long pid() {
        return process.pid();
    }

    /** Returns a command that runs a program in these namespaces, with no wrapper process left in between. */
    List<String> enter(List<String> program) {
        List<String> command = new ArrayList<>(List.of(
                "nsenter",
                "--target",
                Long.toString(pid()),
                "--user",
                "--net",
                "--mount",
                "--preserve-credentials",
                "--"));
        command.addAll(program);
        return command;
    }

    String run(String... program) throws IOException {
        return Programs.run(enter(List.of(program)));
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.destroyForcibly();
        Programs.waitFor(process);
    }
}
