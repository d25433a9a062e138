package dev.praetor.bench.scenario;

import java.time.Duration;

/**
 * The size of the load that scenarios apply.
 *
 * @param time the measurement time of a closed loop
 * @param warmUp the warm-up time of a closed loop
 * @param watchers the number of blocking queries on one key
 * @param warmUpRounds the number of unmeasured writes that wake all watchers first
 */
public record Load(Duration time, Duration warmUp, int watchers, int warmUpRounds) {}
