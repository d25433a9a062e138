const MODULUS = 2_147_483_647;

/** For tests: returns a generator of numbers between 0 and 1, seeded from `PRAETOR_SEED`. */
export function seededRandom(): () => number {
    const seed = Number(import.meta.env.PRAETOR_SEED ?? 1);
    let state = seed % MODULUS || 1;
    return () => {
        state = (state * 48_271) % MODULUS;
        return state / MODULUS;
    };
}
