package dev.praetor.interop.packages;

import org.junit.jupiter.api.Tag;

/** Leaves out the upgrade, which is the same on every release. */
@Tag("soak")
final class Debian12Test extends DebianContract {

    Debian12Test() {
        super("bookworm", false);
    }
}
