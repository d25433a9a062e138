/**
 * Operates a real cluster with random sequences of routine operations, and compares it with a model after each step.
 *
 * <p>{@code Generator} chooses each {@code Step} from the seed and the {@code Model} alone, so a seed always gives the
 * same sequence. {@code Operator} performs the step on the {@code Machines}. {@code Expectations} turns the model into
 * {@code Facts}, and {@code Observations} waits until the agents, the catalog, DNS and each {@code Watch} report exactly
 * those facts.
 *
 * <p>Waiting alone would miss an instance that disappears and returns. So a fact that holds before and after a step must
 * also hold in every response that a watch receives in between, unless the manual lets the step disturb that node.
 *
 * <p>The model follows the manual and {@code docs/internals/consul/semantics.md}, and uses no product code. If the two disagree, change
 * the model only to match a documented rule.
 */
@NullMarked
package dev.praetor.interop.operations;

import org.jspecify.annotations.NullMarked;
