package dev.praetor.interop.packages;

import org.junit.jupiter.api.Tag;

/** Tests the packages on Debian 13. */
@Tag("soak")
final class Debian13Test extends DebianContract {

    Debian13Test() {
        super("trixie");
    }
}
