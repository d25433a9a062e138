package dev.praetor.interop.documents;

import static java.util.Objects.requireNonNull;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the commands of one page in one shell. The shell has its own directory, network, {@code /etc} and
 * {@code /var/lib}, because the pages use the default ports and paths. Needs permission to create namespaces. Owned by
 * one test.
 */
final class Terminal {

    private static final Pattern END = Pattern.compile("(?ms)^@@ (\\d+)\\n(.*?)\\n@@ (\\d+) end (\\d+)$");

    private final Path directory;
    private final List<String> namespaces;
    private final StringBuilder script;
    private int commands;

    /**
     * The result of a command.
     *
     * @param output standard output and standard error combined
     */
    record Result(int status, String output) {}

    private Terminal(Path directory, List<String> namespaces, String setup) {
        this.directory = directory;
        this.namespaces = namespaces;
        this.script = new StringBuilder(setup);
    }

    /**
     * Creates a single machine with the addresses 10.0.0.1 to 10.0.0.9.
     *
     * @param directory an empty working directory for the shell
     */
    static Terminal local(Path directory) throws IOException {
        Path binDirectory = Files.createDirectories(directory.resolve("bin"));
        for (Path name : List.of(
                binDirectory.resolve("praetor"), binDirectory.resolve("consul"), directory.resolve("praetor"))) {
            Files.writeString(name, "#!/bin/sh\nexec '%s' \"$@\"\n".formatted(Executable.path()));
            Files.setPosixFilePermissions(name, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return new Terminal(directory, List.of("-mn"), """
            ip link set lo up
            for last in 1 2 3 4 5 6 7 8 9; do ip address add 10.0.0.$last/32 dev lo; done
            mkdir own && mount -t tmpfs own own && mkdir own/etc own/lib && cp -a /etc/. own/etc
            mount --bind own/etc /etc && mount --bind own/lib /var/lib
            export PATH="$PWD/bin:$PATH" HOME="$PWD"
            # A background job that is killed right after its start also runs this trap.
            trap 'if ((BASHPID == $$)); then kill $(jobs -p) 2>/dev/null; wait; fi' EXIT
            """);
    }

    /**
     * Creates a workstation and the machines {@code s1} to {@code s3} and {@code c1}, which have the Debian package
     * installed. See {@code machines.sh}.
     */
    static Terminal machines(Path directory) {
        String setup = requireNonNull(Terminal.class.getResource("/packages/machines.sh"))
                .getPath();
        return new Terminal(
                directory,
                List.of("-mnp", "--kill-child", "--mount-proc"),
                "checkout='%s'\n. '%s'\n".formatted(Executable.root(), setup));
    }

    static boolean canCreateMachines() throws IOException, InterruptedException {
        String probe = "command -v deb-systemd-helper && mount -t overlay -o lowerdir=/usr:/etc overlay /mnt";
        return new ProcessBuilder("unshare", "-mnpf", "--mount-proc", "sh", "-c", probe)
                        .start()
                        .waitFor()
                == 0;
    }

    /** Returns whether the current user can create a network namespace. */
    static boolean isAvailable() throws IOException, InterruptedException {
        Process process = new ProcessBuilder("unshare", "-mn", "ip", "link", "set", "lo", "up").start();
        return process.waitFor() == 0;
    }

    void file(String name, String content) throws IOException {
        Files.writeString(directory.resolve(name), content);
    }

    /** Appends a command to the script. */
    void add(String command) {
        int number = commands++;
        script.append("printf '@@ %s\\n'\n{ %s\n} 2>&1 </dev/null\nprintf '\\n@@ %s end %%s\\n' $?\n"
                .formatted(number, command, number));
    }

    /** Adds a command that runs as root on one of the {@linkplain #machines machines}. */
    void addOn(String machine, String command) {
        add("on %s <<'END_OF_COMMAND'\n%s\nEND_OF_COMMAND".formatted(machine, command));
    }

    /** Adds a background agent. The next command starts once the agent at {@code CONSUL_HTTP_ADDR} reports a leader. */
    void addAgent(String command) {
        add("""
            %s >agent-%d.log 2>&1 &
            until curl -s "${CONSUL_HTTP_ADDR:-127.0.0.1:8500}/v1/status/leader" | grep -q : || ! kill -0 $!; do sleep 0.1; done; kill -0 $!\
            """.formatted(command, commands));
    }

    /** Runs the script and returns a result for each command. */
    List<Result> run(Duration limit) throws IOException, InterruptedException {
        Path file = directory.resolve("commands.sh");
        Path output = directory.resolve("output");
        Files.writeString(file, script);
        List<String> command = new ArrayList<>(List.of("unshare"));
        command.addAll(namespaces);
        command.addAll(List.of("bash", file.toString()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Process process = builder.start();
        if (!process.waitFor(limit)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
        List<Result> results = new ArrayList<>();
        String all = Files.readString(output);
        Matcher end = END.matcher(all);
        while (end.find()) {
            results.add(new Result(Integer.parseInt(end.group(4)), end.group(2)));
        }
        if (results.size() < commands) {
            throw new IllegalStateException("command " + results.size() + " gave up or did not end within "
                    + limit.toSeconds() + " s:\n" + all);
        }
        return results;
    }
}
