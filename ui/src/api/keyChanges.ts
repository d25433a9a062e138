import { fromBase64 } from '../text/bytes';
import { type Change, isDenied, type Step, stepsFor, transactionErrorText } from '../text/keyTransactions';
import { ApiError, request, withQuery } from './client';
import { pathOfKey } from './keyPaths';

/** Applies one change. Fails with status 409 if the key has changed since it was read. */
export async function changeKey(change: Change, datacenter: string): Promise<void> {
    for (const step of stepsFor([change])) {
        await applyStep(step, datacenter);
    }
}

/**
 * Applies one step atomically. The exception is a key too large for a transaction, which is written first and then
 * deleted from its old location.
 */
export async function applyStep({ body, changes }: Step, datacenter: string): Promise<void> {
    if (body === undefined) {
        for (const change of changes) {
            await applyWithoutTransaction(change, datacenter);
        }
        return;
    }
    try {
        await request(withQuery('/v1/txn', { dc: datacenter }), { method: 'PUT', body });
    } catch (error) {
        if (error instanceof ApiError && error.status === 409) {
            throw new ApiError(isDenied(error.message) ? 403 : 409, transactionErrorText(error.message));
        }
        throw error;
    }
}

async function applyWithoutTransaction({ write, remove }: Change, datacenter: string): Promise<void> {
    if (write) {
        const path = withQuery(pathFor(write.key), { cas: write.index, flags: String(write.flags), dc: datacenter });
        await expectTrue(write.key, request(path, { method: 'PUT', body: fromBase64(write.value) }));
    }
    if (remove) {
        const path = withQuery(pathFor(remove.key), { cas: remove.index, dc: datacenter });
        await expectTrue(remove.key, request(path, { method: 'DELETE' }));
    }
}

function pathFor(key: string): string {
    const path = pathOfKey(key);
    if (path === undefined) {
        throw new ApiError(400, `The value of ${JSON.stringify(key)} is too large for a key with this name.`);
    }
    return path;
}

async function expectTrue(key: string, response: Promise<Response>): Promise<void> {
    if ((await (await response).text()).trim() !== 'true') {
        throw new ApiError(409, `${JSON.stringify(key)} was changed by someone else.`);
    }
}

/** Atomically deletes all keys with the given prefix. */
export async function deleteTree(prefix: string, datacenter: string): Promise<void> {
    const path = pathOfKey(prefix);
    if (path === undefined) {
        const body = JSON.stringify([{ KV: { Verb: 'delete-tree', Key: prefix } }]);
        await applyStep({ changes: [], body }, datacenter);
        return;
    }
    await request(withQuery(path, { recurse: true, dc: datacenter }), { method: 'DELETE' });
}
