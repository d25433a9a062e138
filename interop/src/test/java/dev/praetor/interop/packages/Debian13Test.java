package dev.praetor.interop.packages;

import org.junit.jupiter.api.Tag;

/** Also upgrades the package while a client writes. */
@Tag("soak")
final class Debian13Test extends DebianContract {

    Debian13Test() {
        super("trixie", true);
    }
}
