package dev.praetor.gossip.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NodeBlocksTest {
    private final SplittableRandom random = new SplittableRandom(Seed.VALUE);

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private NodeState randomNode() {
        return new NodeState(
                "node-" + random.nextInt(),
                Bytes.wrap(randomBytes(4)),
                8301,
                Bytes.wrap(randomBytes(random.nextInt(1, 200))),
                random.nextInt(1000),
                random.nextInt(4),
                Bytes.wrap(randomBytes(6)));
    }

    /** Random bytes take about one code each, so these lengths end segments at each code width and around a reset. */
    @Test
    void joinedSegmentsExpandToTheirInputs() throws CodecException {
        List<byte[]> segments = new ArrayList<>();
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        for (int boundary : List.of(0, 240, 750, 1790, 3900)) {
            for (int length = boundary; length < boundary + 100; length++) {
                byte[] input = randomBytes(length);
                segments.add(LzwWriter.segment(input));
                expected.writeBytes(input);
            }
        }

        assertThat(LzwReader.decompress(LzwWriter.join(segments), expected.size()))
                .isEqualTo(expected.toByteArray());
    }

    @Test
    void pushPullsFollowAChangingMemberList() throws CodecException {
        List<NodeState> nodes = new ArrayList<>();
        NodeBlocks blocks = NodeBlocks.EMPTY;
        for (int step = 0; step < 400; step++) {
            switch (nodes.isEmpty() ? 2 : random.nextInt(6)) {
                case 0 -> nodes.remove(random.nextInt(nodes.size()));
                case 1 -> nodes.set(random.nextInt(nodes.size()), randomNode());
                default -> nodes.add(randomNode());
            }
            blocks = blocks.update(nodes.toArray(NodeState[]::new));
            Bytes userState = Bytes.wrap(randomBytes(step % 3));

            byte[] stream = new StreamWriter(null, true).write(new PushPull(true, blocks, userState));

            assertThat(new StreamReader(null, false).read(stream)).isEqualTo(new PushPull(true, nodes, userState));
        }
        assertThat(nodes).hasSizeGreaterThan(2 * NodeBlocks.BLOCK_SIZE);
    }

    @Test
    void onlyChangedBlocksAreCompressedAgain() {
        NodeState[] nodes = new NodeState[2 * NodeBlocks.BLOCK_SIZE];
        Arrays.setAll(nodes, index -> randomNode());
        NodeBlocks before = NodeBlocks.EMPTY.update(nodes);
        nodes[0] = randomNode();

        NodeBlocks after = before.update(nodes);

        assertThat(after.segments().getFirst()).isNotEqualTo(before.segments().getFirst());
        assertThat(after.segments().getLast()).isSameAs(before.segments().getLast());
    }
}
