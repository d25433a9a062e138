package dev.praetor.grpc.peering;

import dev.praetor.base.Bytes;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.peering.ImportedChanges;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.state.catalog.ImportedCatalog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One validated version of a peer's service.
 *
 * @param instances sorted by node and ID, without duplicates
 * @param bytes the estimated heap that the service takes on every server
 * @param omitted why an instance was left out, or empty
 */
record ReceivedService(String name, List<Instance> instances, long bytes, String omitted) {

    /** The heap that an {@link Instance} takes besides its two versions. */
    private static final int INSTANCE_OVERHEAD = 80;

    /**
     * An instance as it arrived, and as it is stored.
     *
     * @param bytes the estimated heap of the decoded version
     */
    record Instance(Bytes encoded, CheckServiceNode decoded, long bytes) {

        static int compare(Instance left, Instance right) {
            return ImportedCatalog.compare(left.decoded, right.decoded);
        }
    }

    ImportedService toImported() {
        List<CheckServiceNode> decoded = new ArrayList<>(instances.size());
        for (Instance instance : instances) {
            decoded.add(instance.decoded());
        }
        return new ImportedService("", name, List.copyOf(decoded), 0);
    }

    Map<Bytes, Instance> byEncoding() {
        Map<Bytes, Instance> known = HashMap.newHashMap(instances.size());
        for (Instance instance : instances) {
            known.put(instance.encoded(), instance);
        }
        return known;
    }

    /** Returns the estimated heap of this object, including the encoded instances. */
    long retainedBytes() {
        long total = bytes + name.length();
        for (Instance instance : instances) {
            total += instance.encoded().length() + INSTANCE_OVERHEAD;
        }
        return total;
    }

    /** Returns the changes that turn an earlier version into this one. */
    @SuppressWarnings("ReferenceEquality") // An instance with an unchanged encoding is the same object.
    ImportedChanges since(ReceivedService earlier) {
        List<CheckServiceNode> updated = new ArrayList<>(1);
        List<CheckServiceNode> removed = new ArrayList<>(0);
        List<Instance> before = earlier.instances;
        int position = 0;
        for (Instance instance : instances) {
            if (position < before.size() && before.get(position) == instance) {
                position++;
                continue;
            }
            while (position < before.size() && Instance.compare(before.get(position), instance) < 0) {
                removed.add(before.get(position++).decoded());
            }
            boolean existed = position < before.size() && Instance.compare(before.get(position), instance) == 0;
            if (!existed || !before.get(position++).decoded().equals(instance.decoded())) {
                updated.add(instance.decoded());
            }
        }
        while (position < before.size()) {
            removed.add(before.get(position++).decoded());
        }
        return new ImportedChanges(name, updated, removed);
    }
}
