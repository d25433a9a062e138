import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Dialog } from '../../part/dialogs';
import { notify } from '../../part/notices';
import { type DesiredKey, stepsFor } from '../../text/keyTransactions';
import { ComparisonView } from './ComparisonView';
import { InvalidValues } from './InvalidValues';
import './TransferDialog.css';
import { changesOf, useTransfer } from './useTransfer';

interface TransferDialogProps {
    readonly title: string;
    /** The action and its past tense, such as "Move" and "Moved". */
    readonly verbs: readonly [string, string];
    /** Loads the desired keys. Called again after a failure. */
    readonly read: () => Promise<readonly DesiredKey[]>;
    readonly onClose: () => void;
    readonly onDone: () => void;
}

/** Previews the new, changed and unchanged keys before writing, then shows the progress. */
export function TransferDialog({ title, verbs, read, onClose, onDone }: TransferDialogProps): JSX.Element {
    const [transfer, { write, again, stop }] = useTransfer(read);
    const [overwrites, setOverwrites] = useState(false);
    const [acceptsInvalid, setAcceptsInvalid] = useState(false);
    const [verb, past] = verbs;
    const isDone = transfer.state === 'done';
    const main = useRef<HTMLButtonElement>(null);
    useLayoutEffect(() => {
        // The previously focused button no longer exists.
        if (transfer.state !== 'writing') {
            main.current?.focus();
        }
    }, [transfer.state]);
    // biome-ignore lint/correctness/useExhaustiveDependencies: runs once, on completion
    useEffect(() => {
        if (transfer.state === 'done') {
            notify(`${past} ${count(transfer.done)}.`);
            onDone();
        }
    }, [isDone]);
    const changes = transfer.state === 'compared' ? changesOf(transfer.comparison, overwrites) : [];
    const written = new Set(changes.map((change) => change.write?.key));
    const problems =
        transfer.state === 'compared' ? [...transfer.syntax.problems].filter(([key]) => written.has(key)) : [];
    const locks = changes.filter(({ remove }) => remove?.isLocked).length;
    const requests = stepsFor(changes).length;
    return (
        <Dialog title={title} onClose={onClose} wide>
            {transfer.state === 'reading' && <p role="status">Loading…</p>}
            {transfer.state === 'checking' && (
                <label class="field">
                    <span role="status">Checking syntax…</span>
                    <progress value={transfer.done} max={transfer.of} />
                </label>
            )}
            {transfer.state === 'compared' && (
                <>
                    <ComparisonView
                        comparison={transfer.comparison}
                        overwrites={overwrites}
                        onOverwrite={(next) => {
                            setOverwrites(next);
                            // The confirmation did not cover the values that this adds.
                            setAcceptsInvalid(false);
                        }}
                    />
                    {problems.length > 0 && (
                        <InvalidValues problems={problems} isAccepted={acceptsInvalid} onAccept={setAcceptsInvalid} />
                    )}
                    {!transfer.syntax.isComplete && (
                        <p class="partial" role="alert">
                            The agent could not check the syntax of all values.
                        </p>
                    )}
                    {locks > 0 && (
                        <p class="transfer-reason">
                            {count(locks)} {locks === 1 ? 'is' : 'are'} locked. Locks do not move with keys, so their
                            holders will lose them.
                        </p>
                    )}
                    {requests > 1 && (
                        <p class="soft">
                            This change is too large for one transaction and needs {requests.toLocaleString('en')}. Each
                            transaction is atomic, and you can resume after a failure.
                        </p>
                    )}
                </>
            )}
            {transfer.state === 'writing' && (
                <label class="field">
                    <span role="status">
                        {transfer.done.toLocaleString('en')} of {count(transfer.of)}
                    </span>
                    <progress value={transfer.done} max={transfer.of} />
                </label>
            )}
            {transfer.state === 'stopped' && (
                <div role="alert">
                    {transfer.of > 0 && (
                        <p>
                            {past} {transfer.done.toLocaleString('en')} of {count(transfer.of)}. The rest are unchanged.
                        </p>
                    )}
                    <p class="transfer-reason text">{transfer.reason}</p>
                </div>
            )}
            <footer class="row dialog-foot">
                <button type="button" class="button" onClick={transfer.state === 'writing' ? stop : onClose}>
                    {transfer.state === 'writing' ? 'Stop' : 'Cancel'}
                </button>
                {transfer.state === 'compared' && (
                    <button
                        ref={main}
                        type="button"
                        class="button main"
                        disabled={changes.length === 0 || (problems.length > 0 && !acceptsInvalid)}
                        onClick={() => write(overwrites)}
                    >
                        {verb} {count(changes.length)}
                    </button>
                )}
                {transfer.state === 'stopped' && (
                    <button ref={main} type="button" class="button main" onClick={again}>
                        {transfer.of > 0 ? 'Review and resume' : 'Try again'}
                    </button>
                )}
            </footer>
        </Dialog>
    );
}

function count(keys: number): string {
    return keys === 1 ? '1 key' : `${keys.toLocaleString('en')} keys`;
}
