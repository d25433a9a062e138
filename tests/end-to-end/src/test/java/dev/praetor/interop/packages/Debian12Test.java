package dev.praetor.interop.packages;

import org.junit.jupiter.api.Tag;

/** Tests the packages on Debian 12. */
@Tag("soak")
final class Debian12Test extends DebianContract {

    Debian12Test() {
        super("bookworm");
    }
}
