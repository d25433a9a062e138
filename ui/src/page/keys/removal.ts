import { changeKey, deleteTree } from '../../api/keyChanges';
import { readNames } from '../../api/keys';
import type { KeyPair } from '../../api/records';
import { confirm } from '../../part/dialogs';
import { attempt } from '../../part/notices';
import { visible } from '../../text/visible';

/** Deletes a key after confirmation, unless it has changed since it was read. Returns whether it was deleted. */
export async function removeKey({ Key, ModifyIndex, Session }: KeyPair, datacenter: string): Promise<boolean> {
    const confirmDeletion = await confirm({
        title: `Delete ${visible(Key)}?`,
        text: Session
            ? 'This key is locked, and its holder will lose the lock. This cannot be undone.'
            : 'This cannot be undone.',
        action: 'Delete key',
        danger: true,
    });
    return (
        confirmDeletion &&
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
            } else if (await confirmDeletion(folder, value.length, confirmedIndex >= 0)) {
                confirmedIndex = index;
            } else {
                return;
            }
        }
    };
    await attempt(remove);
    return isGone;
}

function confirmDeletion(folder: string, count: number, isAgain: boolean): Promise<boolean> {
    const keys = count === 1 ? '1 key' : `${count.toLocaleString('en')} keys`;
    return confirm({
        title: `Delete ${visible(folder)} (${keys})?`,
        text: `${isAgain ? 'The folder has changed since you confirmed. ' : ''}All keys in this folder and its subfolders will be deleted. This cannot be undone.`,
        action: `Delete ${keys}`,
        danger: true,
    });
}
