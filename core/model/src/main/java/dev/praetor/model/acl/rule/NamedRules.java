package dev.praetor.model.acl.rule;

/** A policy's name and rules. */
public record NamedRules(String policy, RuleSet rules) {}
