import { ApiError, isUnsupported } from '../../api/client';
import { readExcluded } from '../../api/history';
import { changeKey, deleteTree } from '../../api/keyChanges';
import { readNames, readTree } from '../../api/keys';
import type { KeyPair } from '../../api/records';
import { confirm } from '../../part/dialogs';
import { attempt } from '../../part/notices';
import { counted } from '../../text/numbers';
import { visible } from '../../text/visible';

/** The limit of a rollback. A larger folder is not loaded to count its locks either. */
const MAX_KEYS = 10_000;

const FINAL = 'Only a snapshot can undo this.';

/** Says whether a rollback can undo the deletion of the selected keys. */
async function undoText(keys: { name: string } | { prefix: string }, datacenter: string): Promise<string> {
    try {
        const excluded = await readExcluded({ kind: 'key', ...keys }, datacenter);
        return excluded.length > 0
            ? `History excludes ${excluded.map(visible).join(', ')}, so only a snapshot can restore keys there.`
            : 'You can roll this back in the Timeline until its history expires. Keys with a TTL are not restored.';
    } catch (error) {
        const isOff = isUnsupported(error) || (error instanceof ApiError && error.status === 410);
        return isOff ? FINAL : 'History could not be read, so you may not be able to undo this.';
    }
}

/** Deletes a key after confirmation, unless it has changed since it was read. Returns whether it was deleted. */
export async function removeKey({ Key, ModifyIndex, Session }: KeyPair, datacenter: string): Promise<boolean> {
    const lock = Session ? 'This key is locked, and its holder will lose the lock. ' : '';
    const isConfirmed = await confirm({
        title: `Delete ${visible(Key)}?`,
        text: lock + (await undoText({ name: Key }, datacenter)),
        action: 'Delete key',
        danger: true,
    });
    return (
        isConfirmed &&
        attempt(() => changeKey({ remove: { key: Key, index: ModifyIndex } }, datacenter), `Deleted ${visible(Key)}.`)
    );
}

/**
 * Deletes all keys in a folder after a confirmation that counts them. Confirms again if the keys change in the
 * meantime. Returns whether they were deleted.
 */
export async function removeFolder(folder: string, datacenter: string): Promise<boolean> {
    let isGone = false;
    const remove = async () => {
        for (let confirmedIndex = -1; !isGone;) {
            const { value, index } = await readNames(folder, datacenter);
            if (index === confirmedIndex) {
                await deleteTree(folder, datacenter);
                isGone = true;
            } else if (await confirmDeletion(folder, value.length, confirmedIndex >= 0, datacenter)) {
                confirmedIndex = index;
            } else {
                return;
            }
        }
    };
    await attempt(remove);
    return isGone;
}

async function confirmDeletion(folder: string, count: number, isAgain: boolean, datacenter: string): Promise<boolean> {
    const keys = counted(count, 'key');
    const consequences =
        count > MAX_KEYS
            ? ['The holders of any locks will lose them.', FINAL]
            : await Promise.all([lockText(folder, datacenter), undoText({ prefix: folder }, datacenter)]);
    return confirm({
        title: `Delete ${visible(folder)} (${keys})?`,
        text: [
            isAgain && 'The folder has changed since you confirmed.',
            'All keys in this folder and its subfolders will be deleted.',
            ...consequences,
        ]
            .filter(Boolean)
            .join(' '),
        action: `Delete ${keys}`,
        danger: true,
    });
}

async function lockText(folder: string, datacenter: string): Promise<string> {
    const [first, ...others] = (await readTree(folder, datacenter)).pairs.filter(({ Session }) => Session);
    if (first === undefined) {
        return '';
    }
    return others.length === 0
        ? `${visible(first.Key)} is locked, and its holder will lose the lock.`
        : `${visible(first.Key)} and ${counted(others.length, 'other key')} are locked, and their holders will lose the locks.`;
}
