package dev.praetor.cli.command.exec;

import dev.praetor.cli.terminal.Terminal;

/** Prints and counts the responses of nodes as they arrive. Confined to the command's thread. */
final class JobReport {

    private final Terminal terminal;
    private final boolean verbose;
    private int acknowledged;
    private int finished;
    private boolean failed;

    JobReport(Terminal terminal, boolean verbose) {
        this.terminal = terminal;
        this.verbose = verbose;
    }

    /** Handles a response. Returns false if no more can follow. */
    boolean handle(JobResponse response) {
        switch (response) {
            case JobResponse.Acknowledged ack -> {
                acknowledged++;
                if (verbose) {
                    terminal.out().println("==> " + ack.node() + ": acknowledged");
                }
            }
            case JobResponse.Output printed -> print(printed.node(), printed.text());
            case JobResponse.Finished finish -> {
                finished++;
                failed |= finish.code() != 0;
                terminal.out().println("==> " + finish.node() + ": finished with exit code " + finish.code());
            }
            case JobResponse.Unreadable unreadable -> terminal.error().println(unreadable.error());
            case JobResponse.Interrupted interrupted -> {
                return false;
            }
            case JobResponse.Failed broken -> {
                terminal.error().println(broken.error());
                return false;
            }
        }
        terminal.out().flush();
        return true;
    }

    private void print(String node, String text) {
        if (text.isEmpty()) {
            return;
        }
        for (String line : text.split("\n", -1)) {
            terminal.out().println("    " + node + ":" + (line.isEmpty() ? "" : " " + line));
        }
    }

    /** Prints the summary and returns the exit code. */
    int printSummary() {
        terminal.out().println(finished + " / " + acknowledged + " node(s) completed / acknowledged");
        return failed ? 2 : 0;
    }
}
