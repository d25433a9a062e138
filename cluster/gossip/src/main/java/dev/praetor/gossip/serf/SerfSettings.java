package dev.praetor.gossip.serf;

import dev.praetor.gossip.AdmissionRule;
import dev.praetor.gossip.swim.GossipTuning;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The serf settings of one pool.
 *
 * @param name the local member's name
 * @param tags the local member's tags
 * @param tuning memberlist's tuning, which determines retransmit counts and query timeouts
 * @param logger the logger name, such as {@code agent.server.serf.lan}
 * @param conflictResolution whether to hold a vote when another node claims this member's name; enabled on clients but
 *     not on servers (wire-gossip.md 7.12)
 * @param rejoinAfterLeave whether to rejoin known members on restart even after a leave
 * @param snapshot the snapshot file, such as {@code serf/local.snapshot}, or {@code null} for none
 * @param keyringFile the keyring file, such as {@code serf/local.keyring}, or {@code null} for none
 * @param rule decides which members are admitted
 */
public record SerfSettings(
        String name,
        Map<String, String> tags,
        GossipTuning tuning,
        SerfTimings timings,
        String logger,
        boolean conflictResolution,
        boolean rejoinAfterLeave,
        @Nullable Path snapshot,
        @Nullable Path keyringFile,
        AdmissionRule rule) {

    public SerfSettings {
        tags = Map.copyOf(tags);
    }

    /** Returns the default settings, with no files. */
    public static SerfSettings of(String name, Map<String, String> tags, GossipTuning tuning, String logger) {
        return new SerfSettings(
                name, tags, tuning, SerfTimings.DEFAULT, logger, false, false, null, null, AdmissionRule.ALL);
    }
}
