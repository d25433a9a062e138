package dev.praetor.grpc.peering;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.state.catalog.ImportedCatalog;
import java.io.ByteArrayOutputStream;
import java.util.List;

/** The resource of an exported service. A new version copies the bytes of unchanged instances. Immutable. */
final class EncodedService {

    static final EncodedService EMPTY = new EncodedService(List.of(), new int[1], new byte[0]);

    /** The local rows that were encoded. */
    private final List<CheckServiceNode> instances;

    /** Where each instance starts in the resource, followed by the resource's length. */
    private final int[] offsets;

    private final byte[] resource;

    private EncodedService(List<CheckServiceNode> instances, int[] offsets, byte[] resource) {
        this.instances = instances;
        this.offsets = offsets;
        this.resource = resource;
    }

    /** Returns the encoded instances. The caller must not change the array. */
    byte[] resource() {
        return resource;
    }

    /** Returns the version with the given local instances. */
    EncodedService with(List<CheckServiceNode> current) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(resource.length + 256);
        int[] starts = new int[current.size() + 1];
        // Both lists have the same order, so an unchanged instance is at or after the previous match.
        int position = 0;
        for (int index = 0; index < current.size(); index++) {
            CheckServiceNode instance = current.get(index);
            while (position < instances.size() && precedes(instances.get(position), instance)) {
                position++;
            }
            if (position < instances.size() && hasSameRows(instances.get(position), instance)) {
                out.write(resource, offsets[position], offsets[position + 1] - offsets[position]);
                position++;
            } else {
                // Concatenated protobuf messages merge their repeated fields.
                out.writeBytes(StreamProto.PLAIN_INSTANCES.encode(
                        new StreamProto.Instances(ExportedInstances.ofService(List.of(instance)))));
            }
            starts[index + 1] = out.size();
        }
        return new EncodedService(current, starts, out.toByteArray());
    }

    @SuppressWarnings("ReferenceEquality") // Only a shortcut.
    private static boolean precedes(CheckServiceNode earlier, CheckServiceNode instance) {
        return earlier.service() != instance.service() && ImportedCatalog.compare(earlier, instance) < 0;
    }

    @SuppressWarnings("ReferenceEquality") // The state replaces a row when it changes.
    private static boolean hasSameRows(CheckServiceNode earlier, CheckServiceNode instance) {
        return earlier.service() == instance.service()
                && earlier.node() == instance.node()
                && ExportedInstances.worstStatus(earlier).equals(ExportedInstances.worstStatus(instance));
    }
}
