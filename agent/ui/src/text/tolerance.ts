/** Describes the cluster's failure tolerance in a sentence. Pure. */
export function toleranceText(servers: number, tolerance: number): string {
    if (tolerance > 1) {
        return `The cluster can tolerate ${tolerance} server failures.`;
    }
    if (tolerance === 1) {
        return 'The cluster can tolerate one server failure.';
    }
    if (servers === 1) {
        return 'This is the only server. If it fails, writes stop. Three servers can tolerate one failure.';
    }
    return 'One more server failure will lose quorum and stop writes. Restore failed servers or add new ones.';
}
