package dev.praetor.check;

/**
 * Probes a server, process or container for one type of check. Called on a virtual thread, never concurrently, and may
 * block until its timeout.
 */
public interface Prober {

    /**
     * Runs the probe once.
     *
     * @throws InterruptedException if the check was stopped during the run
     */
    CheckResult probe() throws InterruptedException;
}
