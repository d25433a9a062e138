import type { KeyPair } from '../api/records';
import { bytesOf } from './bytes';

/**
 * Turns a copy, move, import or delete into transactions. Each transaction changes only keys that are unchanged since
 * they were read, and stays within the server limits (docs/internals/consul/http-api.md, section 1.6). Pure.
 */

const MAX_READS = 128;
/** With the parameter `batch`. */
const MAX_OPERATIONS = 10_000;
/** The maximum size of a request body, in bytes. */
const MAX_BYTES = 524_288;

/** The desired state of a key. */
export interface DesiredKey {
    readonly key: string;
    /** Base64. */
    readonly value: string;
    readonly flags: number | string;
    /** For a copy of a key with a TTL, that key and its deadline. */
    readonly ttl?: { readonly of: string; readonly deadline: number };
    /** For a move, the source key to delete. */
    readonly from?: Removal;
}

export interface Removal {
    readonly key: string;
    /** The expected ModifyIndex. A key that has changed since is not deleted. */
    readonly index: number;
    /** The lock is deleted with its key and does not move. */
    readonly isLocked?: true;
}

/** An atomic change: a write, a deletion or both. */
export interface Change {
    readonly write?: {
        readonly key: string;
        readonly value: string;
        readonly flags: number | string;
        /** The ModifyIndex of the key to replace, or 0 if the key must not exist. */
        readonly index: number;
        /** The key whose remaining TTL it gets. */
        readonly ttlOf?: string;
    };
    readonly remove?: Removal;
    /** A move's destination that already has the value. If it has changed since, the source may be the only copy. */
    readonly keep?: { readonly key: string; readonly index: number };
}

export interface Difference {
    readonly change: Change;
    readonly before: KeyPair;
    readonly hadTtl: boolean;
}

/** The desired keys compared with the stored ones. */
export interface Comparison {
    readonly added: readonly Change[];
    /** Keys that would overwrite a different value. */
    readonly differing: readonly Difference[];
    /** Keys that already match. For a move, the source must still be deleted. */
    readonly equal: readonly Change[];
}

/** A copy's deadline differs by the time that writing it took. */
const SAME_DEADLINE_MS = 5_000;

function holds(pair: KeyPair | undefined, { value, flags }: Pick<DesiredKey, 'value' | 'flags'>): boolean {
    return pair !== undefined && (pair.Value ?? '') === value && String(pair.Flags) === String(flags);
}

/** Whether the stored keys show the result of all the changes. */
export function isApplied(changes: readonly Change[], stored: ReadonlyMap<string, KeyPair>): boolean {
    return changes.every(({ write, remove }) => {
        const pair = write && stored.get(write.key);
        // With its old index, the key shows nothing about a write that only changes its TTL.
        const isWritten = !write || (holds(pair, write) && pair?.ModifyIndex !== write.index);
        return isWritten && !(remove && stored.has(remove.key));
    });
}

/** @param deadlines those of the existing keys that have a TTL */
export function compare(
    desiredKeys: readonly DesiredKey[],
    existing: ReadonlyMap<string, KeyPair>,
    deadlines: ReadonlyMap<string, number> = new Map(),
): Comparison {
    const added: Change[] = [];
    const differing: Difference[] = [];
    const equal: Change[] = [];
    for (const { key, value, flags, ttl, from } of desiredKeys) {
        const before = existing.get(key);
        const remove = from && { remove: from };
        const index = before?.ModifyIndex ?? 0;
        const change: Change = { write: { key, value, flags, index, ...(ttl && { ttlOf: ttl.of }) }, ...remove };
        const hasSameTtl = Math.abs((deadlines.get(key) ?? 0) - (ttl?.deadline ?? 0)) <= SAME_DEADLINE_MS;
        if (before === undefined) {
            added.push(change);
        } else if (holds(before, { value, flags }) && hasSameTtl) {
            equal.push(remove ? { keep: { key, index }, ...remove } : {});
        } else {
            differing.push({ change, before, hadTtl: deadlines.has(key) });
        }
    }
    return { added, differing, equal };
}

/** One request. */
export interface Step {
    readonly changes: readonly Change[];
    /**
     * The transaction body. Undefined for a single change that a transaction cannot hold, because of its size or
     * its TTL.
     */
    readonly body: string | undefined;
}

/** Packs changes into as few requests as their order allows, without splitting a change. */
export function stepsFor(changes: readonly Change[]): readonly Step[] {
    const steps: Step[] = [];
    let gathered: Change[] = [];
    let operations: string[] = [];
    let size = 0;
    const close = () => {
        if (gathered.length > 0) {
            steps.push({ changes: gathered, body: `[${operations.join(',')}]` });
        }
        gathered = [];
        operations = [];
        size = 0;
    };
    for (const change of changes) {
        const own = operationsOf(change);
        // Each operation is preceded by a comma or bracket, and one more bracket closes the array.
        const ownSize = own.reduce((sum, each) => sum + bytesOf(each).length + 1, 0);
        if (ownSize + 1 > MAX_BYTES || change.write?.ttlOf !== undefined) {
            close();
            steps.push({ changes: [change], body: undefined });
            continue;
        }
        if (operations.length + own.length > MAX_OPERATIONS || size + ownSize + 1 > MAX_BYTES) {
            close();
        }
        gathered.push(change);
        operations.push(...own);
        size += ownSize;
    }
    close();
    return steps;
}

function operationsOf({ write, keep, remove }: Change): readonly string[] {
    const operations: string[] = [];
    if (keep) {
        operations.push(`{"KV":{"Verb":"check-index","Key":${JSON.stringify(keep.key)},"Index":${keep.index}}}`);
    }
    if (write) {
        const { key, value, flags, index } = write;
        // Flags can have more digits than a JavaScript number holds.
        operations.push(
            `{"KV":{"Verb":"cas","Key":${JSON.stringify(key)},"Value":"${value}","Flags":${flags},"Index":${index}}}`,
        );
    }
    if (remove) {
        operations.push(`{"KV":{"Verb":"delete-cas","Key":${JSON.stringify(remove.key)},"Index":${remove.index}}}`);
    }
    return operations;
}

/** Returns transaction bodies that read the keys, each within the operation limit. */
export function readsFor(keys: readonly string[], most = MAX_READS): readonly string[] {
    const bodies: string[] = [];
    for (let start = 0; start < keys.length; start += most) {
        const operations = keys.slice(start, start + most).map((key) => ({ KV: { Verb: 'get-or-empty', Key: key } }));
        bodies.push(JSON.stringify(operations));
    }
    return bodies;
}

interface TransactionErrors {
    readonly Errors: readonly { readonly OpIndex: number; readonly What: string }[] | null;
}

function operationErrors(body: string): string[] {
    try {
        return ((JSON.parse(body) as TransactionErrors).Errors ?? []).map(({ What }) => String(What));
    } catch {
        return [];
    }
}

/** Whether ACLs rejected a failed transaction. Errors quote keys, so only their start is matched. */
export function isDenied(body: string): boolean {
    return operationErrors(body).some((error) => error.startsWith('Permission denied'));
}

const LISTED_ERRORS = 3;

/** Returns the per-key errors of a failed transaction, or the body unchanged if it has another format. */
export function transactionErrorText(body: string): string {
    const texts = operationErrors(body).map((error) =>
        error
            .replace(/^failed to (?:set|delete) key (".*"), index is stale$/s, '$1 was changed by someone else.')
            .replace(/^failed index check for key (".*"), current modify .*$/s, '$1 was changed by someone else.')
            .replace(/^failed to check index, key (".*") doesn't exist$/s, '$1 was deleted by someone else.'),
    );
    const distinct = [...new Set(texts)];
    const rest = distinct.length > LISTED_ERRORS ? [`and ${distinct.length - LISTED_ERRORS} more`] : [];
    return [...distinct.slice(0, LISTED_ERRORS), ...rest].join('\n') || body;
}
