package dev.praetor.client.configuration;

import dev.praetor.client.ConfigReport.Status;
import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;

/** Combines the outcomes of an instance's bindings to one prefix into one report. Confined to the client thread. */
final class BindingReports {
    private final ClientThread thread;
    private final ClientReporter reporter;

    private final Set<Binding<?>> bindings = new LinkedHashSet<>();

    private boolean scheduled;

    BindingReports(ClientThread thread, ClientReporter reporter) {
        this.thread = thread;
        this.reporter = reporter;
    }

    String serviceId() {
        return reporter.serviceId();
    }

    void add(Binding<?> binding) {
        bindings.add(binding);
    }

    void remove(Binding<?> binding) {
        if (bindings.remove(binding)) {
            schedule();
        }
    }

    /** Reports once all bindings have seen the response. Otherwise "applied" could precede a rejection. */
    void schedule() {
        if (!scheduled) {
            scheduled = true;
            thread.after(Duration.ZERO, this::report);
        }
    }

    private void report() {
        scheduled = false;
        Binding<?> oldest = null;
        for (Binding<?> binding : bindings) {
            if (!binding.rejection().isEmpty()) {
                reporter.report(binding.index(), binding.candidate(), Status.REJECTED, binding.rejection());
                return;
            }
            oldest = oldest == null || binding.index() < oldest.index() ? binding : oldest;
        }
        if (oldest == null) {
            reporter.withdraw();
        } else if (oldest.index() != 0) {
            reporter.report(oldest.index(), oldest.candidate(), Status.APPLIED, "");
        }
    }
}
