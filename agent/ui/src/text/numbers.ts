const WHOLE = new Intl.NumberFormat('en');

/**
 * Formats an integer with thousands separators: `12,345`. Much faster than `toLocaleString`, which matters because
 * lists call it for every row. Pure.
 */
export function count(value: number): string {
    return WHOLE.format(value);
}

const SIZES = [
    [1e12, 'T'],
    [1e9, 'G'],
    [1e6, 'M'],
    [1e3, 'k'],
] as const;

/** Formats a number with at most three significant digits, such as `1.23k`. Pure. */
export function shortNumber(value: number): string {
    const [size, letter] = SIZES.find(([each]) => Math.abs(value) >= each) ?? [1, ''];
    const scaled = value / size;
    return `${Number(scaled.toPrecision(3)).toLocaleString('en', { maximumFractionDigits: 2 })}${letter}`;
}

/** Formats milliseconds as `250 ms` or `1.5 s`. Pure. */
export function shortTime(milliseconds: number): string {
    return milliseconds < 1000 ? `${shortNumber(milliseconds)} ms` : `${shortNumber(milliseconds / 1000)} s`;
}

/**
 * Formats a number with a unit: `1.23 kbit/s`. A unit that starts with a space is kept apart from the SI prefix: `1.23k
 * rps`. Pure.
 */
export function withUnit(value: number, unit: string): string {
    const short = shortNumber(value);
    return unit === '' || unit.startsWith(' ')
        ? short + unit
        : short.replace(/[A-Za-z]?$/, (letter) => ` ${letter}`) + unit;
}

/** Formats a number with a noun that has a regular plural: `1 node`, `1,200 nodes`. Pure. */
export function counted(value: number, noun: string): string {
    return `${count(value)} ${noun}${value === 1 ? '' : 's'}`;
}
