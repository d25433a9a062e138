package dev.praetor.state.tree;

/** An editor's token for the changes between two versions, compared by identity. */
final class Owner {}
