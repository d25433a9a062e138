package dev.praetor.gossip.codec;

import dev.praetor.model.wire.MsgpackWriter;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a push/pull, in blocks that cache their compressed encoding. Consecutive push/pulls share the blocks that
 * did not change, so a join costs a copy of the member list instead of its compression. Immutable and thread-safe.
 */
public final class NodeBlocks extends AbstractList<NodeState> {
    public static final NodeBlocks EMPTY = new NodeBlocks(List.of(), 0);

    /** A block of this many nodes nearly fills the LZW table, which would be reset then anyway. */
    static final int BLOCK_SIZE = 64;

    private static final int EXPECTED_NODE_BYTES = 320;

    private final List<Block> blocks;
    private final int size;

    private static final class Block {
        final NodeState[] nodes;
        private volatile byte @Nullable [] segment;

        Block(NodeState[] nodes) {
            this.nodes = nodes;
        }

        byte[] segment() {
            byte[] cached = segment;
            if (cached == null) {
                MsgpackWriter out = new MsgpackWriter(EXPECTED_NODE_BYTES * nodes.length);
                for (NodeState node : nodes) {
                    NodeStateCodec.INSTANCE.writeMsgpack(node, out);
                }
                cached = LzwWriter.segment(out.toByteArray());
                segment = cached;
            }
            return cached;
        }

        @SuppressWarnings("ReferenceEquality") // an equal copy only costs another compression
        boolean holds(NodeState[] all, int from, int to) {
            if (nodes.length != to - from) {
                return false;
            }
            for (int index = 0; index < nodes.length; index++) {
                if (nodes[index] != all[from + index]) {
                    return false;
                }
            }
            return true;
        }
    }

    private NodeBlocks(List<Block> blocks, int size) {
        this.blocks = blocks;
        this.size = size;
    }

    /** Returns a list of the given nodes. It reuses each block that has the same instances at the same positions. */
    public NodeBlocks update(NodeState[] nodes) {
        List<Block> updated = new ArrayList<>(nodes.length / BLOCK_SIZE + 1);
        for (int from = 0; from < nodes.length; from += BLOCK_SIZE) {
            int to = Math.min(nodes.length, from + BLOCK_SIZE);
            Block old = from < size ? blocks.get(from / BLOCK_SIZE) : null;
            updated.add(
                    old != null && old.holds(nodes, from, to) ? old : new Block(Arrays.copyOfRange(nodes, from, to)));
        }
        return new NodeBlocks(updated, nodes.length);
    }

    /** Returns the encoded nodes as LZW segments, compressing the blocks that are new. */
    List<byte[]> segments() {
        List<byte[]> segments = new ArrayList<>(blocks.size());
        for (Block block : blocks) {
            segments.add(block.segment());
        }
        return segments;
    }

    @Override
    public NodeState get(int index) {
        return blocks.get(index / BLOCK_SIZE).nodes[index % BLOCK_SIZE];
    }

    @Override
    public int size() {
        return size;
    }
}
