package dev.praetor.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.gossip.codec.Ack;
import dev.praetor.gossip.codec.CodecException;
import dev.praetor.gossip.codec.ErrorMessage;
import dev.praetor.gossip.codec.Message;
import dev.praetor.gossip.codec.Nack;
import dev.praetor.gossip.codec.PacketReader;
import dev.praetor.gossip.codec.PushPull;
import dev.praetor.gossip.codec.StreamReader;
import dev.praetor.gossip.transport.SimulatedHost;
import dev.praetor.gossip.transport.SimulatedNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/**
 * Checks that about 160 unusual packets and streams get the same responses and log lines as from Consul
 * ({@code odd-packets.txt}).
 */
final class UnusualPacketsTest {

    private static final String LOGGER = "agent.odd.memberlist.lan";
    private static final InetSocketAddress AGENT = new InetSocketAddress(InetAddress.ofLiteral("127.0.81.1"), 18301);
    private static final InetSocketAddress SENDER = new InetSocketAddress(InetAddress.ofLiteral("127.0.81.9"), 18399);

    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final List<String> lines = new ArrayList<>();
    private final List<byte[]> packets = new ArrayList<>();

    /** One test case from the file. */
    private record PacketCase(String kind, String name, byte[] bytes, String reply, List<String> log) {}

    private static List<PacketCase> cases() throws IOException {
        List<PacketCase> cases = new ArrayList<>();
        try (InputStream in = UnusualPacketsTest.class.getResourceAsStream("/odd-packets.txt")) {
            String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            for (String line : text.lines().toList()) {
                if (line.startsWith("  ")) {
                    cases.getLast().log().add(line.strip());
                } else if (!line.startsWith("#")) {
                    String[] parts = line.split(" ", -1);
                    byte[] bytes =
                            parts[2].equals("-") ? new byte[0] : HexFormat.of().parseHex(parts[2]);
                    cases.add(new PacketCase(parts[0], parts[1], bytes, parts[3], new ArrayList<>()));
                }
            }
        }
        return cases;
    }

    @Test
    void handlesUnusualPacketsLikeConsul() throws Exception {
        SimulatedHost agent = network.host(AGENT);
        Memberlist memberlist = new Memberlist(
                MemberlistSettings.lan("x1", AGENT, LOGGER)
                        .withTuning(new GossipTuning(
                                Duration.ofMillis(200), 3, 4, Duration.ofHours(9), Duration.ofMillis(500), 4)),
                new RecordingDelegate(),
                null,
                agent,
                agent,
                new SplittableRandom(1),
                MemberlistObserver.NONE);
        memberlist.start();
        SimulatedHost sender = network.host(SENDER);
        sender.start(collector());
        List<String> expected = new ArrayList<>();
        List<String> found = new ArrayList<>();
        try (LogSystem.Attachment _ = LogSystem.current()
                .attach(Level.WARN, LogFormat.TEXT, line -> lines.add(new String(line, StandardCharsets.UTF_8)))) {
            for (PacketCase packetCase : cases()) {
                expected.add(packetCase.name() + " " + packetCase.reply() + " " + packetCase.log());
                found.add(packetCase.name() + " " + reaction(sender, packetCase) + " " + log());
            }
        }
        assertThat(expected).hasSizeGreaterThan(140);
        assertThat(found).containsExactlyElementsOf(expected);
    }

    private Transport.Receiver collector() {
        return new Transport.Receiver() {
            @Override
            public void packet(InetSocketAddress from, byte[] packet, long arrivedNanos) {
                packets.add(packet);
            }

            @Override
            public void stream(Transport.IncomingStream stream, byte[] message) {
                stream.close();
            }

            @Override
            public void malformed(Transport.IncomingStream stream, CodecException cause) {
                stream.close();
            }
        };
    }

    private String reaction(SimulatedHost sender, PacketCase packetCase) {
        packets.clear();
        lines.clear();
        List<Message> responses = new ArrayList<>();
        if (packetCase.kind().equals("packet")) {
            sender.send(AGENT, packetCase.bytes());
            network.advance(Duration.ofMillis(packetCase.name().startsWith("indirect") ? 700 : 100));
            for (byte[] packet : packets) {
                responses.addAll(read(packet));
            }
        } else if (packetCase.bytes().length > 0) {
            sender.exchange(AGENT, packetCase::bytes, true, Duration.ofSeconds(5), result -> {
                if (result instanceof Transport.ExchangeResult.Answered(byte[] response)) {
                    responses.add(read(new StreamReader(null, true), response));
                }
            });
            network.advance(Duration.ofMillis(100));
        }
        TreeSet<String> kinds = new TreeSet<>();
        for (Message response : responses) {
            switch (response) {
                case Ack _ -> kinds.add("ack");
                case Nack _ -> kinds.add("nack");
                case PushPull _ -> kinds.add("pp");
                case ErrorMessage _ -> kinds.add("err");
                default -> {
                    // The agent's own broadcasts and probes.
                }
            }
        }
        return kinds.isEmpty() ? "-" : String.join(",", kinds);
    }

    private static Message read(StreamReader reader, byte[] response) {
        try {
            return reader.read(response);
        } catch (CodecException cause) {
            throw new AssertionError(cause);
        }
    }

    private static List<Message> read(byte[] packet) {
        List<Message> found = new ArrayList<>();
        new PacketReader(null, true).read(packet, "", new PacketReader.Sink() {
            @Override
            public void message(Message message) {
                found.add(message);
            }

            @Override
            public void rejected(String text) {
                throw new AssertionError(text);
            }

            @Override
            public void warning(String text) {
                throw new AssertionError(text);
            }
        });
        return found;
    }

    private List<String> log() {
        List<String> strings = new ArrayList<>();
        for (String line : lines) {
            if (line.contains(LOGGER)) {
                String level = line.substring(line.indexOf('[') + 1, line.indexOf(']'));
                String text = line.substring(line.indexOf("memberlist: ")).strip();
                strings.add(level + " " + text.replaceAll("127\\.0\\.81\\.9:\\d+", "SRC"));
            }
        }
        return strings;
    }
}
