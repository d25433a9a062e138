import { UNPRINTABLE } from '../route/address';

/** Validates the name and flags of a key that the user writes. Pure. */

/**
 * Returns the reason that a name is invalid. A transaction would store any name, but the CLI and clients put names in
 * URLs, and an import normalizes them.
 */
export function nameError(name: string): string | undefined {
    if (name.startsWith('/')) {
        return 'The name must not begin with a slash.';
    }
    if (name.includes('//')) {
        return 'The name must not contain two slashes in a row.';
    }
    if (/(?:^|\/)\.{1,2}(?:\/|$)/.test(name)) {
        return 'A key or folder cannot be named “.” or “..”.';
    }
    return UNPRINTABLE.test(name) ? 'The name must not contain invisible or control characters.' : undefined;
}

const MAX_FLAGS = 2n ** 64n - 1n;

/** Returns the reason that flags are invalid. The CLI would read a leading zero as octal, and the API as decimal. */
export function flagsError(flags: string): string | undefined {
    return /^(?:0|[1-9]\d*)$/.test(flags) && BigInt(flags) <= MAX_FLAGS
        ? undefined
        : `Flags must be a whole number from 0 to ${MAX_FLAGS}, without leading zeros.`;
}
