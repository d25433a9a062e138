package dev.praetor.model.backup;

import dev.praetor.base.Digests;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.HexFormat;

/**
 * Asks the leader to store or withdraw a server's schedule.
 *
 * @param secret a random value that keeps the server's public digest from revealing the settings
 */
@GoStruct("ScheduleOffer")
public record ScheduleOffer(SharedSchedule schedule, String secret) {

    /** Returns the value with which the server confirms this offer in its {@link BackupReadiness}. */
    public String digest() {
        return HexFormat.of()
                .formatHex(Digests.sha256().digest(MsgpackWriter.encode(this, ScheduleOfferCodec.INSTANCE)));
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "ScheduleOffer[schedule=" + schedule + "]";
    }
}
