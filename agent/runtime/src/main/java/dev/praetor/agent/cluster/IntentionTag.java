package dev.praetor.agent.cluster;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.server.members.ServerMember;
import java.util.Map;
import java.util.TreeMap;

/** Tells client agents a server's default intention policy, unless that follows from its ACLs. */
public final class IntentionTag {
    private static final String TAG = "praetor_intentions";

    private IntentionTag() {}

    static Map<String, String> addTo(Map<String, String> tags, RuntimeConfig config) {
        Map<String, String> all = new TreeMap<>(tags);
        if (!config.get(MeshKeys.DEFAULT_INTENTION_POLICY).isEmpty() || config.deniesMeshWithoutAcls()) {
            all.put(TAG, config.intentionDefault().action());
        }
        return all;
    }

    /** Returns {@code allow}, {@code deny} or an empty string. */
    public static String of(ServerMember server) {
        return server.member().tag(TAG);
    }
}
