package dev.praetor.agent.local;

import dev.praetor.check.CheckType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records calls without running any checks. */
public final class FakeRunners implements CheckRunners {

    final List<String> calls = new ArrayList<>();

    @Nullable
    String rejection;

    @Override
    public @Nullable String rejection(CheckType type, Origin origin) {
        return rejection;
    }

    @Override
    public void start(LocalCheck check) {
        calls.add("start " + check.id());
    }

    @Override
    public void resume(LocalCheck check, CheckState state) {
        calls.add("resume " + check.id());
    }

    @Override
    public void stop(String checkId) {
        calls.add("stop " + checkId);
    }

    @Override
    public boolean passedWithin(String checkId, Duration age) {
        return false;
    }

    @Override
    public boolean updateTtl(String checkId, String status, String output) {
        calls.add(status + " " + checkId);
        return true;
    }
}
