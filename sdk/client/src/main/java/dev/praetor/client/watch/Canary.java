package dev.praetor.client.watch;

import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a watch loop may use a candidate, and for how long. Confined to the client thread.
 *
 * <p>A loop uses a candidate only if it was already following the stored version, so it always has a version to return
 * to. The servers cannot ensure that, because a restarted instance has the same ID. Otherwise the loop <em>declines</em>
 * the candidate: it delivers a plain read instead, and keeps blocking on the candidate's index to learn when it ends.
 */
final class Canary {

    /** The servers respond to a canary every few seconds. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(15);

    private final ClientThread thread;
    private final Consumer<AgentResponse> restore;

    /** The version to return to, or null while candidates are declined. */
    private @Nullable AgentResponse stored;

    /** Set while a listener may have a candidate. */
    private ClientThread.@Nullable Timer deadline;

    /** @param restore receives the stored version once the servers no longer confirm a candidate */
    Canary(ClientThread thread, Consumer<AgentResponse> restore) {
        this.thread = thread;
        this.restore = restore;
    }

    boolean declines(AgentResponse response) {
        return stored == null && response.isCandidate();
    }

    boolean hasCandidate() {
        return deadline != null;
    }

    /** @param complete whether all listeners have the response; ACLs may have kept it from some */
    void onDelivered(AgentResponse response, boolean complete) {
        if (deadline != null) {
            if (!complete) {
                return;
            }
            deadline.cancel();
            deadline = null;
        }
        AgentResponse previous = stored;
        if (response.isCandidate() && previous != null) {
            deadline = thread.after(MAX_SILENCE, () -> {
                // Resuming the candidate later would hide from the job that its trial was interrupted.
                deadline = null;
                stored = null;
                restore.accept(previous);
            });
        } else {
            stored = complete && !response.candidate().isEmpty() ? response : null;
        }
    }
}
