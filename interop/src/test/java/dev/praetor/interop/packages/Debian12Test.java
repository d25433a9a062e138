package dev.praetor.interop.packages;

/** Leaves out the upgrade, which is the same on every release. */
final class Debian12Test extends DebianContract {

    Debian12Test() {
        super("bookworm", false);
    }
}
