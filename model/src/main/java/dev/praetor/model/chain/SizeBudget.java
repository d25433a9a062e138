package dev.praetor.model.chain;

import dev.praetor.base.go.GoQuote;

/** Bounds the estimated size of a compiled chain, which can be exponential in the size of its entries. */
final class SizeBudget {

    private static final int MAX_MEBIBYTES = 8;
    /** The approximate size of a split's or target's fixed fields. */
    private static final int ITEM_BYTES = 256;

    private final String service;
    private long remaining = (long) MAX_MEBIBYTES << 20;

    SizeBudget(String service) {
        this.service = service;
    }

    /** Accounts for one item whose variable parts have the given size. */
    void add(long bytes) {
        remaining -= ITEM_BYTES + bytes;
        if (remaining < 0) {
            throw new ChainException("discovery chain " + GoQuote.quote(service) + " exceeds the limit of "
                    + MAX_MEBIBYTES + " MiB; use fewer nested splitters or targets");
        }
    }
}
