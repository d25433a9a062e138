package dev.praetor.model.request;

import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;

/**
 * The identity of a write, which lets the agent that issued it send the write again. The design note of
 * {@code dev.praetor.state.receipt} explains the mechanism.
 *
 * @param high the first half of a 128-bit ID. It is random in an RPC, and a hash that includes the token in the log
 * @param base an index that the cluster had reached before the write began
 * @param repeat whether an earlier attempt has an unknown outcome
 */
public record Ticket(long high, long low, long base, boolean repeat) {

    /** Sent with a ping, to request a base for later tickets. */
    public static final Ticket BASE_REQUEST = new Ticket(0, 0, 0, false);

    public Ticket asRepeat() {
        return new Ticket(high, low, base, true);
    }

    public void write(MsgpackWriter out) {
        out.int64(high);
        out.int64(low);
        out.int64(base);
        out.bool(repeat);
    }

    public static Ticket read(MsgpackReader in) {
        return new Ticket(in.int64(), in.int64(), in.int64(), in.bool());
    }
}
