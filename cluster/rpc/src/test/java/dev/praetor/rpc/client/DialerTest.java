package dev.praetor.rpc.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import io.netty.channel.Channel;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class DialerTest {

    /** A dial without a result would block its server in the connection pool forever. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void failsWhenTheProcessHasNoFileDescriptorLeft() throws Exception {
        Process process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -n 512 && exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WithoutDescriptors.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                .containsPattern("result: failed to get conn: .*(?i)too many open files");
    }

    static final class WithoutDescriptors {

        private WithoutDescriptors() {}

        static void main() throws Exception {
            Dialer dialer = new Dialer(Loops.create(1), TransportSecurity.PLAIN);
            // Loading a class needs a descriptor too.
            dial(dialer);
            List<FileInputStream> files = new ArrayList<>();
            try {
                while (files.size() < 1000) {
                    files.add(new FileInputStream("/dev/null"));
                }
            } catch (FileNotFoundException exhausted) {
                System.out.println("result: " + dial(dialer) + " with " + files.size() + " files");
            }
            System.exit(0);
        }

        private static String dial(Dialer dialer) throws Exception {
            CompletableFuture<String> result = new CompletableFuture<>();
            ServerAddress closedPort = new ServerAddress("dc1", "server", new InetSocketAddress("127.0.0.1", 0), false);
            dialer.dial(closedPort, PortProtocol.RAFT, new DialListener() {
                @Override
                public void connected(Channel channel) {
                    result.complete("connected");
                }

                @Override
                public void failed(CallFailedException cause) {
                    result.complete(cause.getMessage());
                }
            });
            return result.completeOnTimeout("none", 60, TimeUnit.SECONDS).get();
        }
    }
}
