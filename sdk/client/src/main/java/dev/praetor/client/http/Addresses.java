package dev.praetor.client.http;

import java.util.List;

/** The configured agent addresses, and which of them to try first. Thread-safe. */
public final class Addresses {

    private final List<Address> all;
    private volatile int latest;

    /** Starts with the first address as the preferred one. */
    public Addresses(List<Address> all) {
        this.all = all.stream().distinct().toList();
    }

    public int size() {
        return all.size();
    }

    /** Returns whether any address uses TLS. */
    public boolean anySecure() {
        return all.stream().anyMatch(Address::isSecure);
    }

    /** Returns the index of the address that responded last, or of the next one if it has failed since. */
    public int latest() {
        return latest;
    }

    /** Returns the address at an index, wrapping around. */
    public Address get(int index) {
        return all.get(Math.floorMod(index, all.size()));
    }

    /** Returns an independent copy that tries one of these addresses first. */
    public Addresses startingAt(Address first) {
        Addresses copy = new Addresses(all);
        copy.recordResponse(all.indexOf(first));
        return copy;
    }

    /** Records a response, so that later requests try this address first. */
    public synchronized void recordResponse(int index) {
        latest = Math.floorMod(index, all.size());
    }

    /** Records a failure, so that later requests start with the next address, unless they have already moved on. */
    public synchronized void recordFailure(int index) {
        if (latest == Math.floorMod(index, all.size())) {
            latest = Math.floorMod(index + 1, all.size());
        }
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
