package dev.praetor.interop.warm;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * An executable for test suites in other languages. It passes {@code agent} to {@link WarmAgents}, and every other
 * command to the real launcher. SIGINT stops such an agent, and its log appears only then. Needs Python. Has one owner.
 *
 * <p>The script sends the arguments, preceded by their length, and ends its output to stop the agent. It receives the
 * exit status as one byte, followed by the log.
 */
public final class WarmLauncher implements AutoCloseable {

    private final Path directory;
    private final WarmAgents agents;
    private final ServerSocketChannel server;

    /**
     * Creates the executable in an empty directory.
     *
     * @param name the name under which the real launcher runs: {@code praetor} or {@code consul}
     */
    public WarmLauncher(String name, Path directory) throws IOException {
        this.directory = directory;
        Path launcher = Files.createSymbolicLink(directory.resolve(name), Path.of(Executable.path()));
        Path socket = directory.resolve("socket");
        Path script = Files.writeString(directory.resolve("agent.py"), WarmJvm.resource("agent.py"));
        WarmJvm.writeScript(directory.resolve("launcher"), """
            #!/bin/sh
            # Relative paths need the caller's working directory.
            if [ "$1" != agent ] || { [ "$2" = -config-file ] && grep -qF '"../' "$3"; }; then
                exec '%s' "$@"
            fi
            exec python3 -IS '%s' '%s' "$@"
            """.formatted(launcher, script, socket));
        agents = new WarmAgents(launcher, Map.of(), directory);
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        Thread.startVirtualThread(this::accept);
    }

    /** Returns the path of the executable, which is the real launcher unless warm JVMs are allowed. */
    public String path() {
        return WarmJvm.isAllowed() ? directory.resolve("launcher").toString() : Executable.path();
    }

    private void accept() {
        try {
            while (true) {
                SocketChannel connection = server.accept();
                Thread.startVirtualThread(() -> serve(connection));
            }
        } catch (IOException closed) {
            // The suite has ended.
        }
    }

    private void serve(SocketChannel connection) {
        try (connection) {
            int length = read(connection, Integer.BYTES).getInt();
            String arguments =
                    StandardCharsets.UTF_8.decode(read(connection, length)).toString();
            Path log = Files.createTempFile(directory, "agent", ".log");
            WarmAgents.Running agent = agents.start(List.of(arguments.split("\0", -1)), log);
            CompletableFuture<Void> ended =
                    CompletableFuture.runAsync(() -> awaitEnd(connection), Thread::startVirtualThread);
            CompletableFuture.anyOf(agent.status(), ended).join();
            connection.write(ByteBuffer.wrap(new byte[] {(byte) agent.stop()}));
            connection.write(ByteBuffer.wrap(Files.readAllBytes(log)));
            Files.delete(log);
        } catch (IOException failure) {
            System.err.println("lost the script of a warm agent: " + failure);
        }
    }

    private static ByteBuffer read(SocketChannel connection, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining()) {
            if (connection.read(buffer) < 0) {
                throw new IOException("the request is incomplete");
            }
        }
        return buffer.flip();
    }

    private static void awaitEnd(SocketChannel connection) {
        try {
            connection.read(ByteBuffer.allocate(1));
        } catch (IOException closed) {
            // The script was killed, or the agent has exited.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        agents.close();
    }
}
