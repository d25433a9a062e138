/** Formats times and durations for display. Pure. */

const UNITS = [
    ['d', 86_400],
    ['h', 3_600],
    ['min', 60],
] as const;

/** Formats a duration in its two largest units, such as `3 h 12 min` or `40 s`. */
export function lengthOf(milliseconds: number): string {
    let seconds = Math.max(0, Math.floor(milliseconds / 1000));
    const parts: string[] = [];
    for (const [unit, size] of UNITS) {
        const count = Math.floor(seconds / size);
        if (count > 0 || parts.length > 0) {
            parts.push(`${count} ${unit}`);
            seconds -= count * size;
        }
        // Omit minutes after days. Seconds appear only for durations under a minute.
        if (parts.length === 2) {
            break;
        }
    }
    if (parts.length === 0) {
        return `${seconds} s`;
    }
    return parts.filter((part) => !part.startsWith('0 ')).join(' ');
}

/** Formats an RFC 3339 time in the user's locale and time zone. */
export function clockTime(time: string): string {
    return new Date(time).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'medium' });
}

const GO_UNITS: Readonly<Record<string, number>> = {
    h: 3_600_000,
    m: 60_000,
    s: 1_000,
    ms: 1,
    us: 0.001,
    µs: 0.001,
    ns: 0.000001,
};

/** Parses a Go duration such as `1m30s` to milliseconds. Returns 0 for an empty string. */
export function millisecondsOf(duration: string): number {
    let sum = 0;
    for (const [, number, unit = ''] of duration.matchAll(/([\d.]+)(h|ms|m|s|us|µs|ns)/g)) {
        sum += Number(number) * (GO_UNITS[unit] ?? 0);
    }
    return sum;
}
