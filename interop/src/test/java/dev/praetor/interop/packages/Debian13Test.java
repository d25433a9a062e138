package dev.praetor.interop.packages;

/** Also upgrades the package while a client writes. */
final class Debian13Test extends DebianContract {

    Debian13Test() {
        super("trixie", true);
    }
}
