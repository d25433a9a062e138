import type { JSX } from 'preact';
import { read } from '../api/client';
import { refresh, stop } from '../api/live';
import { toWrite } from '../session/permissions';
import { Action } from './Action';
import { confirm } from './dialogs';
import { attempt, notify } from './notices';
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
    /** The ACL resource that needs write permission. The default is `acl`. */
    readonly resource?: string;
    /** The name within the resource. */
    readonly segment?: string;
}

/** Deletes an object after confirmation. */
export function DeleteButton(props: DeleteButtonProps): JSX.Element {
    const { what, name, path, back, warning, resource = 'acl', segment = '' } = props;
    const go = useReplace();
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
        // Queries for the object would fail once it is gone.
        const prefix = path.split('/', 3).join('/');
        stop(prefix);
        try {
            await read(path, { method: 'DELETE' });
        } catch (error) {
            refresh(prefix);
            throw error;
        }
        go(back);
        notify(`Deleted ${name}.`);
    };
    return (
        <Action needs={toWrite(resource, segment)} class="button danger" onClick={() => attempt(remove)}>
            Delete
        </Action>
    );
}
