import { fromBase64 } from '../text/bytes';
import { type Change, isApplied, isDenied, type Step, stepsFor, transactionErrorText } from '../text/keyTransactions';
import { ApiError, read, withQuery } from './client';
import { pathOfKey } from './keyPaths';
import { readKeys, readNames, readTimeLeft } from './keys';
import { pause, withTimeout } from './poll';

/**
 * Writes keys, and finds out what happened if the response is lost.
 *
 * A write without a response may have been applied, or may be applied later by the next leader. So reading the keys can
 * prove success, but never failure. Every write here is a check-and-set, which succeeds at most once, so it is sent again
 * until the servers accept it or the keys show its result. A conflict is checked too, because browsers and proxies repeat
 * requests on their own, and the repeat then conflicts with the original.
 */

/** The pauses before each repeat, in milliseconds. An election fits into them. */
const PAUSES = [500, 1_000, 2_000];
const TIMEOUT_SECONDS = 20;
const NEVER = new AbortController().signal;

/** Whether a write may have been applied despite the error (docs/develop/failed-writes.md). */
export const mayHaveApplied = (error: unknown) =>
    error instanceof ApiError && [0, 500, 502, 503, 504].includes(error.status);

/** A write whose outcome is still unknown after reading the keys again. */
export class Unconfirmed extends Error {
    constructor({ status, message }: ApiError) {
        super(
            `The change was not confirmed, and may have been applied. ${status === 0 ? 'The agent did not respond.' : message}`,
        );
    }
}

async function applyOnce(changes: readonly Change[], dc: string, send: (signal: AbortSignal) => Promise<void>) {
    const keys = changes.flatMap(({ write, remove }) => [write?.key ?? [], remove?.key ?? []].flat());
    const isStored = async (signal: AbortSignal) =>
        isApplied(changes, await readKeys(keys, dc, { isConsistent: true, signal }));
    let lost: ApiError | undefined;
    for (let attempt = 0; ; attempt++) {
        try {
            return await withTimeout(send, TIMEOUT_SECONDS, NEVER);
        } catch (error) {
            const isLost = mayHaveApplied(error);
            lost = isLost ? (error as ApiError) : lost;
            const isConflict = error instanceof ApiError && error.status === 409;
            if ((lost || isConflict) && (await withTimeout(isStored, TIMEOUT_SECONDS, NEVER).catch(() => false))) {
                return;
            }
            const delay = PAUSES[attempt];
            if (!isLost || delay === undefined) {
                throw lost ? new Unconfirmed(lost) : error;
            }
            await pause(delay, NEVER);
        }
    }
}

/** Applies one change. Fails with status 409 if the key has changed since it was read. */
export async function changeKey(change: Change, dc: string): Promise<void> {
    for (const step of stepsFor([change])) {
        await applyStep(step, dc);
    }
}

/**
 * Applies one step atomically. The exception is a key that a transaction cannot write, which is written first and then
 * deleted from its old location.
 */
export async function applyStep({ body, changes }: Step, dc: string): Promise<void> {
    if (body !== undefined) {
        return applyOnce(changes, dc, (signal) => transact(body, dc, signal));
    }
    for (const { write, remove } of changes) {
        write && (await put(write, dc));
        if (remove) {
            await changeKey({ remove }, dc).catch((error: Error) => {
                error.message = `${JSON.stringify(remove.key)} was copied, but deleting it failed. ${error.message}`;
                throw error;
            });
        }
    }
}

async function transact(body: string, dc: string, signal = NEVER): Promise<void> {
    try {
        await read(withQuery('/v1/txn', { batch: true, dc }), { method: 'PUT', body, signal });
    } catch (error) {
        if (error instanceof ApiError && error.status === 409) {
            throw new ApiError(isDenied(error.message) ? 403 : 409, transactionErrorText(error.message));
        }
        throw error;
    }
}

async function put(write: NonNullable<Change['write']>, dc: string): Promise<void> {
    const { key, value, flags, index, ttlOf } = write;
    const path = pathOfKey(key);
    if (path === undefined) {
        throw new ApiError(400, `A key named ${JSON.stringify(key)} cannot have a TTL or a value of this size.`);
    }
    // The TTL may have been renewed since the preview.
    const left = ttlOf === undefined ? Infinity : await readTimeLeft(ttlOf, dc);
    if (left === undefined) {
        throw new ApiError(409, `${JSON.stringify(ttlOf)} has expired or was deleted.`);
    }
    const ttl = left === Infinity ? undefined : `${Math.min(MAX_TTL_MS, Math.max(MIN_TTL_MS, left))}ms`;
    const query = withQuery(path, { cas: index, flags: String(flags), ttl, dc });
    await applyOnce([{ write }], dc, async (signal) => {
        if (!(await read<boolean>(query, { method: 'PUT', body: fromBase64(value), signal })).value) {
            throw new ApiError(409, `${JSON.stringify(key)} was changed by someone else.`);
        }
    });
}

const MIN_TTL_MS = 1_000;
const MAX_TTL_MS = 8_760 * 3_600_000;

/** Atomically deletes all keys with the given prefix. It is never repeated, because that could delete newer keys. */
export async function deleteTree(prefix: string, dc: string): Promise<void> {
    const body = JSON.stringify([{ KV: { Verb: 'delete-tree', Key: prefix } }]);
    try {
        await withTimeout((signal) => transact(body, dc, signal), TIMEOUT_SECONDS, NEVER);
    } catch (error) {
        if (!mayHaveApplied(error)) {
            throw error;
        }
        if ((await readNames(prefix, dc).catch(() => undefined))?.value.length !== 0) {
            throw new Unconfirmed(error as ApiError);
        }
    }
}
