import { fromBase64 } from '../text/bytes';
import { type Change, refusalText, type Step, stepsFor } from '../text/keyTransactions';
import { ApiError, ask, withQuery } from './client';
import { pathOfKey } from './keyPaths';

/** Applies one change. Fails with status 409 if the key has changed since it was read. */
export async function changeKey(change: Change, datacenter: string): Promise<void> {
    for (const step of stepsFor([change])) {
        await takeStep(step, datacenter);
    }
}

/**
 * Applies one step atomically. The exception is a key too large for a transaction, which is written first and then
 * deleted from its old location.
 */
export async function takeStep({ body, changes }: Step, datacenter: string): Promise<void> {
    if (body === undefined) {
        for (const change of changes) {
            await changeAlone(change, datacenter);
        }
        return;
    }
    try {
        await ask(withQuery('/v1/txn', { dc: datacenter }), { method: 'PUT', body });
    } catch (fault) {
        if (fault instanceof ApiError && fault.status === 409) {
            const text = refusalText(fault.message);
            throw new ApiError(text.includes('Permission denied') ? 403 : 409, text);
        }
        throw fault;
    }
}

async function changeAlone({ write, remove }: Change, datacenter: string): Promise<void> {
    if (write) {
        const path = withQuery(pathFor(write.key), { cas: write.index, flags: String(write.flags), dc: datacenter });
        await expectTrue(write.key, ask(path, { method: 'PUT', body: fromBase64(write.value) }));
    }
    if (remove) {
        const path = withQuery(pathFor(remove.key), { cas: remove.index, dc: datacenter });
        await expectTrue(remove.key, ask(path, { method: 'DELETE' }));
    }
}

function pathFor(key: string): string {
    const path = pathOfKey(key);
    if (path === undefined) {
        throw new ApiError(400, `The value of ${JSON.stringify(key)} is too large for a key with this name.`);
    }
    return path;
}

async function expectTrue(key: string, answer: Promise<Response>): Promise<void> {
    if ((await (await answer).text()).trim() !== 'true') {
        throw new ApiError(409, `${JSON.stringify(key)} was changed by someone else.`);
    }
}

/** Atomically deletes all keys with the given prefix. */
export async function deleteTree(beginning: string, datacenter: string): Promise<void> {
    const path = pathOfKey(beginning);
    if (path === undefined) {
        const body = JSON.stringify([{ KV: { Verb: 'delete-tree', Key: beginning } }]);
        await takeStep({ changes: [], body }, datacenter);
        return;
    }
    await ask(withQuery(path, { recurse: true, dc: datacenter }), { method: 'DELETE' });
}
