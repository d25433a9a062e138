/** A node's network coordinate, in seconds. */
export interface Coordinate {
    readonly Vec: readonly number[];
    readonly Error: number;
    readonly Adjustment: number;
    readonly Height: number;
}

/** The estimated round-trip time between two nodes in milliseconds, computed as in `praetor rtt`. Pure. */
export function roundTrip(a: Coordinate, b: Coordinate): number {
    const squares = a.Vec.reduce((sum, value, i) => sum + (value - (b.Vec[i] ?? 0)) ** 2, 0);
    const distance = Math.sqrt(squares) + a.Height + b.Height;
    const adjusted = distance + a.Adjustment + b.Adjustment;
    return 1000 * (adjusted > 0 ? adjusted : distance);
}

/** Returns a quantile of sorted values, or 0 if there are none. */
export function quantile(sorted: readonly number[], share: number): number {
    return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? 0;
}
