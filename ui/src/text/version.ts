/** Compares versions such as 1.9.3 and 1.21.0-rc1 numerically. A missing version sorts first. Pure. */
export function compareVersions(a: string, b: string): number {
    const ofA = numbersOf(a);
    const ofB = numbersOf(b);
    for (let i = 0; i < Math.max(ofA.length, ofB.length); i++) {
        const difference = (ofA[i] ?? -1) - (ofB[i] ?? -1);
        if (difference !== 0) {
            return difference;
        }
    }
    // A pre-release has a suffix and sorts before its release.
    return Number(b.includes('-')) - Number(a.includes('-')) || (a < b ? -1 : a > b ? 1 : 0);
}

function numbersOf(version: string): readonly number[] {
    const [numbers = ''] = version.split(/[-+]/);
    return numbers === '' ? [] : numbers.split('.').map(Number);
}
