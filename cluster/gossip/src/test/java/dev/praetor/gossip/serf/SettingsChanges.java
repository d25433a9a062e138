package dev.praetor.gossip.serf;

import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** Each method turns on one option of the default {@link SerfSettings}. */
final class SettingsChanges {

    private SettingsChanges() {}

    static UnaryOperator<SerfSettings> conflictResolution() {
        return options(true, false, null, null);
    }

    static UnaryOperator<SerfSettings> snapshot(Path file, boolean rejoin) {
        return options(false, rejoin, file, null);
    }

    static UnaryOperator<SerfSettings> keyringFile(Path file) {
        return options(false, false, null, file);
    }

    private static UnaryOperator<SerfSettings> options(boolean conflicts, boolean rejoin, Path snapshot, Path keyring) {
        return base -> new SerfSettings(
                base.name(),
                base.tags(),
                base.tuning(),
                base.timings(),
                base.logger(),
                conflicts,
                rejoin,
                snapshot,
                keyring,
                base.rule());
    }
}
