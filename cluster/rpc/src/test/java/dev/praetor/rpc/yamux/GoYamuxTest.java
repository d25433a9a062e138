package dev.praetor.rpc.yamux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Seed;
import dev.praetor.rpc.Loops;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests against the Go implementation of yamux. If the Go peer cannot be built, fails in CI and is skipped elsewhere.
 */
@Timeout(300)
@Tag("slow")
class GoYamuxTest {

    private static final byte[] EMPTY = {};

    @TempDir
    static Path directory;

    private final Loops loops = Loops.create(1);
    private Path binary;

    @BeforeEach
    void build() throws Exception {
        binary = directory.resolve("yamux");
        if (Files.exists(binary)) {
            return;
        }
        for (String file : List.of("main.go", "go.mod", "go.sum")) {
            try (var in = Objects.requireNonNull(getClass().getResourceAsStream("/go-yamux/" + file + ".txt"))) {
                Files.write(directory.resolve(file), in.readAllBytes());
            }
        }
        Path log = directory.resolve("build.log");
        Process process;
        try {
            process = new ProcessBuilder("go", "build", "-o", binary.toString(), ".")
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (IOException missing) {
            skipOutsideCi("Go is not installed");
            throw missing;
        }
        boolean built = process.waitFor(240, TimeUnit.SECONDS) && process.exitValue() == 0;
        process.destroyForcibly();
        if (!built) {
            String reason = "go build failed:\n" + Files.readString(log);
            skipOutsideCi(reason);
            fail(reason);
        }
    }

    private static void skipOutsideCi(String reason) {
        if (!Boolean.parseBoolean(System.getenv("CI"))) {
            System.err.println("SKIPPED: " + reason);
            Assumptions.abort(reason);
        }
    }

    @AfterEach
    void stop() {
        loops.close();
    }

    /** Echoes its input, and extends the receive window only after the echo has been sent. */
    private static final class Echo implements StreamHandler {
        private final Stream stream;
        private int unacknowledgedBytes;
        private boolean finished;

        Echo(Stream stream) {
            this.stream = stream;
        }

        @Override
        public void data(ByteBuf bytes, int from, int to) {
            byte[] copy = new byte[to - from];
            bytes.getBytes(from, copy);
            stream.write(copy, EMPTY);
            unacknowledgedBytes += copy.length;
            if (stream.pending() == 0) {
                drained();
            }
        }

        @Override
        public void drained() {
            int used = unacknowledgedBytes;
            unacknowledgedBytes = 0;
            stream.consumed(used);
            if (finished) {
                stream.close();
            }
        }

        @Override
        public void finished() {
            finished = true;
            if (stream.pending() == 0) {
                stream.close();
            }
        }

        @Override
        public void broken(String reason) {}
    }

    @Test
    void goDialsUs() throws Exception {
        CompletableFuture<String> ended = new CompletableFuture<>();
        SessionListener listener = new SessionListener() {
            @Override
            public StreamHandler accepted(Stream stream) {
                return new Echo(stream);
            }

            @Override
            public void ended(String reason) {
                ended.complete(reason);
            }
        };
        Channel port = new ServerBootstrap()
                .group(loops.group())
                .channel(loops.serverChannel())
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new YamuxHandler(false, YamuxSettings.DEFAULT, listener));
                    }
                })
                .bind(new InetSocketAddress("127.0.0.1", 0))
                .sync()
                .channel();
        int portNumber = ((InetSocketAddress) port.localAddress()).getPort();
        Process go = new ProcessBuilder(binary.toString(), "client", "127.0.0.1:" + portNumber)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(go.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(out.readLine()).isEqualTo("done");
            assertThat(ended).succeedsWithin(Duration.ofSeconds(20)).isEqualTo("EOF");
        } finally {
            go.destroyForcibly();
            port.close().sync();
        }
    }

    /** Sends random bytes and collects the echo. */
    private static final class Caller implements StreamHandler {
        final byte[] sent;
        final byte[] received;
        Stream stream;
        int size;

        Caller(Random random) {
            sent = new byte[random.nextInt(random.nextInt(4) == 0 ? 1_500_000 : 3000)];
            random.nextBytes(sent);
            received = new byte[sent.length];
        }

        @Override
        public void data(ByteBuf bytes, int from, int to) {
            bytes.getBytes(from, received, size, to - from);
            size += to - from;
            stream.consumed(to - from);
        }

        @Override
        public void finished() {}

        @Override
        public void broken(String reason) {
            throw new AssertionError(reason);
        }

        boolean isEchoed() {
            return size == sent.length && Arrays.equals(sent, received);
        }
    }

    @Test
    void weDialGo() throws Exception {
        long seed = Seed.VALUE;
        System.err.println("GoYamuxTest seed " + seed);
        Random random = new Random(seed);
        Process go = new ProcessBuilder(binary.toString(), "server")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(go.getInputStream(), StandardCharsets.UTF_8))) {
            int portNumber = Integer.parseInt(out.readLine());
            CompletableFuture<String> ended = new CompletableFuture<>();
            YamuxHandler handler = new YamuxHandler(true, YamuxSettings.DEFAULT, new SessionListener() {
                @Override
                public StreamHandler accepted(Stream stream) {
                    throw new AssertionError("nobody opens streams there");
                }

                @Override
                public void ended(String reason) {
                    ended.complete(reason);
                }
            });
            Channel channel = new Bootstrap()
                    .group(loops.group())
                    .channel(loops.channel())
                    .handler(handler)
                    .connect("127.0.0.1", portNumber)
                    .sync()
                    .channel();
            List<Caller> callers = new ArrayList<>();
            channel.eventLoop()
                    .submit(() -> {
                        for (int count = 0; count < 100; count++) {
                            Caller caller = new Caller(random);
                            caller.stream = handler.session().open(caller);
                            caller.stream.write(caller.sent, EMPTY);
                            callers.add(caller);
                        }
                    })
                    .sync();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> channel.eventLoop()
                            .submit(() -> callers.stream().allMatch(Caller::isEchoed))
                            .get());
            channel.eventLoop()
                    .submit(() -> callers.forEach(each -> each.stream.close()))
                    .sync();
            await().until(() -> channel.eventLoop()
                    .submit(() -> handler.session().streams() == 0)
                    .get());
            assertThat(ended).isNotDone();
            channel.close().sync();
        } finally {
            go.destroyForcibly();
        }
    }
}
