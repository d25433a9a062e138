import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import { readDeadlines, readKeys, readTree } from '../../api/keys';
import { Action } from '../../part/Action';
import { Dialog } from '../../part/dialogs';
import { Visible } from '../../part/Visible';
import { keyPath, valuePath } from '../../route/address';
import { useDatacenter, useNavigate } from '../../route/router';
import { toWrite } from '../../session/permissions';
import { desiredKeysFor, destinationError, targetOf } from '../../text/transfer';
import { visible } from '../../text/visible';
import { TransferDialog } from './TransferDialog';
import type { Source } from './useTransfer';

interface CopyOrMoveProps {
    /** A key, or a folder with its trailing slash. */
    readonly from: string;
    readonly isMove: boolean;
    readonly onClose: () => void;
}

/** Duplicates or moves a key or folder. Prompts for the destination, then previews the changes. */
export function CopyOrMove({ from, isMove, onClose }: CopyOrMoveProps): JSX.Element {
    const datacenter = useDatacenter();
    const go = useNavigate();
    const hint = useId();
    const [typed, setTyped] = useState(from);
    const [to, setTo] = useState<string | undefined>(undefined);
    const target = targetOf(from, typed);
    const reason = destinationError(from, target);
    const isFolder = from.endsWith('/');
    const title = `${isMove ? 'Rename or move' : 'Duplicate'} ${visible(from)}`;
    if (to !== undefined) {
        const read: Source = async (onProgress) => {
            const { pairs, warning } = isFolder
                ? await readTree(from, datacenter)
                : { pairs: [...(await readKeys([from], datacenter)).values()], warning: undefined };
            const deadlines = await readDeadlines(
                pairs.map(({ Key }) => Key),
                datacenter,
                onProgress,
            );
            return { keys: desiredKeysFor(pairs, from, to, isMove, deadlines), warning };
        };
        return (
            <TransferDialog
                title={`${title} to ${visible(to)}`}
                verbs={isMove ? ['Move', 'Moved'] : ['Duplicate', 'Duplicated']}
                read={read}
                onBack={() => setTo(undefined)}
                onClose={onClose}
                onDone={() => {
                    onClose();
                    go(isFolder ? keyPath({ action: 'folder', key: to }) : valuePath(to));
                }}
            />
        );
    }
    return (
        <Dialog title={title} onClose={onClose}>
            <form
                class="stack"
                onSubmit={(event) => {
                    event.preventDefault();
                    if (reason === undefined) {
                        setTo(target);
                    }
                }}
            >
                <label class="field">
                    <span class="name">{isMove ? 'New name' : 'Name of the duplicate'}</span>
                    <input
                        class="input mono"
                        data-focus
                        spellcheck={false}
                        autocomplete="off"
                        aria-describedby={hint}
                        value={typed}
                        onInput={(event) => setTyped(event.currentTarget.value)}
                    />
                    <span id={hint} class={reason && typed !== from ? 'hint invalid' : 'hint'}>
                        {reason && typed !== from ? (
                            reason
                        ) : (
                            <>
                                Enter the full path, including folders.{' '}
                                {!reason && (
                                    <>
                                        Result: <Visible text={target} />
                                    </>
                                )}
                            </>
                        )}
                    </span>
                </label>
                <footer class="row dialog-foot">
                    <Action
                        needs={isFolder || reason !== undefined ? [] : toWrite('key', target)}
                        type="submit"
                        class="button main"
                        disabled={reason !== undefined}
                    >
                        Next
                    </Action>
                </footer>
            </form>
        </Dialog>
    );
}
