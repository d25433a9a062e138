import type { KeyPair } from '../api/records';
import { nameError } from './keyFields';
import type { DesiredKey } from './keyTransactions';

/** Computes the destinations of copied or moved keys and folders. Pure. */

/** Resolves the typed destination. A key moved into a folder keeps its name, and a folder stays a folder. */
export function targetOf(from: string, typed: string): string {
    if (from.endsWith('/')) {
        return typed === '' ? '' : typed.replace(/\/?$/, '/');
    }
    return typed.endsWith('/') ? typed + from.slice(from.lastIndexOf('/') + 1) : typed;
}

/** Returns the reason that a destination is invalid, or undefined if it is valid. */
export function destinationError(from: string, to: string): string | undefined {
    if (to === '') {
        return 'Enter a name.';
    }
    if (to === from) {
        return 'The new name must be different.';
    }
    if (from.endsWith('/') && to.startsWith(from)) {
        return 'The destination cannot be inside the source folder.';
    }
    return nameError(to);
}

/** Returns the desired state of the keys after the transfer. */
export function desiredKeysFor(
    pairs: readonly KeyPair[],
    from: string,
    to: string,
    isMove: boolean,
    deadlines: ReadonlyMap<string, number> = new Map(),
): readonly DesiredKey[] {
    const targets = new Set(pairs.map(({ Key }) => to + Key.slice(from.length)));
    return pairs.map(({ Key, Value, Flags, ModifyIndex, Session }) => {
        if (targets.has(Key)) {
            // The two moves would depend on each other, and a failure between them would mix up the values.
            throw new Error(
                `${JSON.stringify(Key)} would be overwritten by another key from the same folder. Use a different destination first.`,
            );
        }
        const deadline = deadlines.get(Key);
        const ttl = deadline !== undefined && { ttl: { of: Key, deadline } };
        const desired = { key: to + Key.slice(from.length), value: Value ?? '', flags: Flags, ...ttl };
        const old = { key: Key, index: ModifyIndex, ...(Session && { isLocked: true as const }) };
        return isMove ? { ...desired, from: old } : desired;
    });
}
