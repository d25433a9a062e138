import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Dialog } from '../../part/dialogs';
import { FormError } from '../../part/FormError';
import { notify } from '../../part/notices';
import { stepsFor } from '../../text/keyTransactions';
import { counted } from '../../text/numbers';
import { visible } from '../../text/visible';
import { ComparisonView } from './ComparisonView';
import { InvalidValues } from './InvalidValues';
import './TransferDialog.css';
import { changesOf, type Source, useTransfer } from './useTransfer';

interface TransferDialogProps {
    readonly title: string;
    /** The action and its past tense, such as "Move" and "Moved". */
    readonly verbs: readonly [string, string];
    /** Loads the desired keys. Called again after a failure. */
    readonly read: Source;
    /** Returns to the form. */
    readonly onBack: () => void;
    readonly onClose: () => void;
    readonly onDone: () => void;
}

/** Previews the new, changed and unchanged keys before writing, then shows the progress. */
export function TransferDialog({ title, verbs, read, onBack, onClose, onDone }: TransferDialogProps): JSX.Element {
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
    const expiring = changes.filter((change) => change.write?.ttlOf !== undefined).length;
    const denied = transfer.state === 'compared' ? [...transfer.denied].filter((key) => written.has(key)) : [];
    const isWriting = transfer.state === 'writing';
    const requests = stepsFor(changes).length;
    return (
        // Closing during a write would hide its outcome.
        <Dialog title={title} onClose={isWriting ? stop : onClose} wide>
            {transfer.state === 'reading' && <p role="status">Loading…</p>}
            {transfer.state === 'checking' && (
                <label class="field">
                    <span role="status">Checking keys…</span>
                    <progress value={transfer.done} max={transfer.of} />
                </label>
            )}
            {transfer.state === 'compared' && (
                <>
                    {transfer.warning && (
                        <p class="partial" role="alert">
                            {transfer.warning} Hidden keys are left out.
                        </p>
                    )}
                    {denied.length > 0 && (
                        <p class="error text" role="alert">
                            Your token cannot write {visible(denied[0] ?? '')}
                            {denied.length > 1 && ` and ${counted(denied.length - 1, 'other key')}`}. Go back and choose
                            another destination, or use a token with key:write there.
                        </p>
                    )}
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
                    {expiring > 0 && (
                        <p>
                            {count(expiring)} {expiring === 1 ? 'has' : 'have'} a TTL, and will expire at the same time
                            under the new name.
                        </p>
                    )}
                    {requests > 1 && (
                        <p class="soft">
                            This change needs {counted(requests, 'separate write')}. You can resume after a failure.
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
                <>
                    {transfer.of > 0 && (
                        <p role="status">
                            {transfer.unknown === 0
                                ? `${past} ${transfer.done.toLocaleString('en')} of ${count(transfer.of)}. The rest are unchanged.`
                                : `The outcome for ${count(transfer.unknown)} of ${transfer.of.toLocaleString('en')} is unknown${transfer.done > 0 ? `, and ${count(transfer.done)} succeeded` : ''}. Review to see what is left.`}
                        </p>
                    )}
                    <FormError error={transfer.error} />
                </>
            )}
            <footer class="row dialog-foot">
                {(transfer.state === 'compared' || transfer.state === 'stopped') && (
                    <button type="button" class="button" onClick={onBack}>
                        Back
                    </button>
                )}
                <button type="button" class="button" onClick={isWriting ? stop : onClose}>
                    {isWriting ? 'Stop' : 'Cancel'}
                </button>
                {transfer.state === 'compared' && (
                    <button
                        ref={main}
                        type="button"
                        class="button main"
                        disabled={changes.length === 0 || denied.length > 0 || (problems.length > 0 && !acceptsInvalid)}
                        onClick={() => write(changes)}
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
    return counted(keys, 'key');
}
