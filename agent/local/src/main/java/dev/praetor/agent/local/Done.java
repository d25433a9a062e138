package dev.praetor.agent.local;

/** The value of a reply that carries no result. */
public enum Done {
    DONE
}
