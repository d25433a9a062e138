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

/** Describes an agent's release by its gossip tags. A Praetor build has the form VERSION+COMMIT. */
export function memberVersion({ praetor_build: praetor, build = '' }: Readonly<Record<string, string>>): string {
    return praetor === undefined ? `Consul ${build.split(':')[0]}` : praetor || 'Earlier Praetor';
}

/** Describes an agent of which only the Consul API version is known. */
export const apiVersion = (version = '') => version && `API ${version}`;

/** Whether a version is the wanted one, or belongs to a wanted series such as 1.21. */
export const isVersion = (version: string, wanted: string) =>
    version === wanted || `${withoutName(version)}.`.startsWith(`${wanted}.`);

const withoutName = (version: string) => version.replace(/^\D+/, '');

function numbersOf(version: string): readonly number[] {
    const [numbers = ''] = withoutName(version).split(/[-+]/);
    return numbers === '' ? [] : numbers.split('.').map(Number);
}
