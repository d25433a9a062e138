package dev.praetor.agent.http;

/** Holds the current settings, which a reload replaces atomically. Thread-safe. */
public final class LiveSettings {
    private volatile HttpSettings current;

    public LiveSettings(HttpSettings settings) {
        current = settings;
    }

    public HttpSettings get() {
        return current;
    }

    /** Applies new settings to later requests. Size limits keep their startup values until a restart. */
    public void replace(HttpSettings settings) {
        current = settings;
    }
}
