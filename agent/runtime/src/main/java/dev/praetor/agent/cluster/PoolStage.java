package dev.praetor.agent.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Pool;
import dev.praetor.server.members.Advertisement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The pools in which a server advertises itself, which open after its tags are known. Thread-safe. */
final class PoolStage implements Advertisement.PoolControl {

    @GuardedBy("this")
    private @Nullable Pool lan;

    @GuardedBy("this")
    private @Nullable Pool wan;

    @GuardedBy("this")
    private boolean present = true;

    /** Sets the LAN pool. */
    synchronized void setLanPool(Pool pool) {
        lan = pool;
    }

    /** Sets the WAN pool. */
    synchronized void setWanPool(Pool pool) {
        wan = pool;
        if (!present) {
            pool.setVisible(false);
        }
    }

    @Override
    public synchronized List<Member> members() {
        List<Member> members = new ArrayList<>();
        if (lan != null) {
            members.addAll(lan.members());
        }
        if (wan != null) {
            members.addAll(wan.members());
        }
        return members;
    }

    @Override
    public synchronized void setLanTags(Map<String, String> tags) {
        if (lan != null) {
            lan.tags(tags).whenDone(outcome -> {});
        }
    }

    @Override
    public synchronized void setWanPresence(boolean visible) {
        present = visible;
        if (wan != null) {
            wan.setVisible(visible);
        }
    }
}
