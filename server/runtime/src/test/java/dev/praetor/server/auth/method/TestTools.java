package dev.praetor.server.auth.method;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;

/** Auth method dependencies with a clock frozen at 2026-01-01, so no request times out. */
final class TestTools {

    /** The current time in Unix seconds. */
    static final long NOW = 1_767_225_600L;

    private TestTools() {}

    static MethodTools create() {
        ManualClock clock = new ManualClock(NOW * 1_000);
        return new MethodTools(clock, new ManualTimers(clock), ProxySettings.NONE);
    }
}
