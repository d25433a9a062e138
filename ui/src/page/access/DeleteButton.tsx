import type { JSX } from 'preact';
import { read } from '../../api/client';
import { refresh, stop } from '../../api/live';
import { confirm } from '../../part/dialogs';
import { attempt, notify } from '../../part/notices';
import { usePermission } from '../../session/usePermission';
import { useReplace } from './useReplace';

interface DeleteButtonProps {
    /** The kind of object, such as "policy". */
    readonly what: string;
    readonly name: string;
    /** The endpoint for the DELETE request. */
    readonly path: string;
    /** The path of the list to return to. */
    readonly back: string;
    /** Describes the consequences, based on current server data. */
    readonly warning: () => Promise<string>;
}

/** Deletes an ACL object after confirmation. Hidden if the token lacks permission. */
export function DeleteButton({ what, name, path, back, warning }: DeleteButtonProps): JSX.Element | null {
    const go = useReplace();
    if (usePermission('acl', 'write') === false) {
        return null;
    }
    const remove = async () => {
        const isConfirmed = await confirm({
            title: `Delete ${what} ${name}?`,
            text: await warning(),
            action: `Delete ${what}`,
            danger: true,
        });
        if (!isConfirmed) {
            return;
        }
        stop('/v1/acl/');
        try {
            await read(path, { method: 'DELETE' });
        } catch (error) {
            refresh('/v1/acl/');
            throw error;
        }
        go(back);
        notify(`Deleted ${name}.`);
    };
    return (
        <button type="button" class="button danger" onClick={() => attempt(remove)}>
            Delete
        </button>
    );
}
