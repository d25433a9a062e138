import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ApiError, withQuery } from '../../api/client';
import { HISTORY, type HistoryRecord, isTemporary, rollBack } from '../../api/history';
import { useHistory } from '../../api/useHistory';
import { Dialog } from '../../part/dialogs';
import { FormError } from '../../part/FormError';
import { notify } from '../../part/notices';
import { Loading } from '../../part/Problem';
import { useSubmit } from '../../part/useSubmit';
import { Visible } from '../../part/Visible';
import { useDatacenter } from '../../route/router';
import { counted } from '../../text/numbers';
import { clockTime } from '../../text/time';
import { visible } from '../../text/visible';
import { keyOf } from './describe';
import { RecordDiff } from './RecordDiff';
import type { RollbackTarget } from './RecordRow';

interface RollbackProps {
    readonly target: RollbackTarget;
    readonly onClose: () => void;
}

/** Previews a rollback and applies it only if nothing has changed since the preview. */
export function RollbackDialog({ target, onClose }: RollbackProps): JSX.Element {
    const [attempt, setAttempt] = useState(0);
    const { name, prefix } = target.selection;
    return (
        <Dialog title={`Roll back ${visible(name ?? prefix ?? '')}`} onClose={onClose} wide>
            <p>
                This undoes the change of {clockTime(target.record.Time)} and all later ones. History records the
                rollback, so you can undo it too.
            </p>
            <Preview key={attempt} target={target} onClose={onClose} onReload={() => setAttempt(attempt + 1)} />
        </Dialog>
    );
}

function Preview({
    target: { selection, record },
    onClose,
    onReload,
}: RollbackProps & { onReload: () => void }): JSX.Element {
    const dc = useDatacenter();
    const to = record.Index - 1;
    const {
        value: preview,
        error,
        loadOlder,
    } = useHistory(withQuery(HISTORY, { ...selection, diff: true, since: to, dc }), false);
    const submission = useSubmit();
    const objects = (count: number) => (selection.kind === 'key' ? counted(count, 'key') : 'the config entry');
    const apply = async (cas: number) => {
        notify(`Rolled back ${objects(await rollBack(selection, to, cas, dc))}.`);
        onClose();
    };
    const isConflict = submission.error instanceof ApiError && submission.error.status === 409;
    const listed = preview?.records.length ?? 0;
    const count = preview?.records.filter((each) => !isTemporary(each)).length ?? 0;
    return (
        <>
            {preview === undefined && !error && <Loading />}
            {preview && listed === 0 && (
                <p>There is nothing to roll back: the recorded content is the same as it was then.</p>
            )}
            {preview?.excluded?.map((prefix) => (
                <p key={prefix}>
                    <Visible text={prefix} /> will be skipped: it is excluded from history, so only a snapshot can
                    restore it.
                </p>
            ))}
            {preview && listed > 0 && (
                <div class="compared card">
                    {preview.records.map((each) => (
                        <Undo key={keyOf(each)} record={each} isInitiallyOpen={listed <= 3 && !isTemporary(each)} />
                    ))}
                    {preview.next !== undefined && loadOlder && (
                        <p>
                            <button type="button" class="button small" onClick={() => void submission.run(loadOlder)}>
                                Show more
                            </button>
                        </p>
                    )}
                </div>
            )}
            <FormError error={error ?? submission.error} />
            <footer class="row dialog-foot">
                <button type="button" class="button" onClick={onClose}>
                    Cancel
                </button>
                {isConflict && (
                    <button type="button" class="button main" onClick={onReload}>
                        Reload preview
                    </button>
                )}
                {preview && count > 0 && !isConflict && (
                    <button
                        type="button"
                        class="button main danger"
                        disabled={submission.isBusy}
                        onClick={() => void submission.run(() => apply(preview.index))}
                    >
                        Roll back {preview.next !== undefined && 'more than '}
                        {objects(count)}
                    </button>
                )}
            </footer>
        </>
    );
}

const EFFECTS = { create: 'will be deleted', update: 'will be reverted', delete: 'will be recreated' } as const;
const SKIPPED = 'will be skipped: its old value had a TTL, or its session has ended';

function Undo({ record, isInitiallyOpen }: { record: HistoryRecord; isInitiallyOpen: boolean }): JSX.Element {
    const [isOpen, setOpen] = useState(isInitiallyOpen);
    return (
        <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
            <summary>
                <Visible text={record.Name} />{' '}
                <span class="soft">{isTemporary(record) ? SKIPPED : EFFECTS[record.Op]}</span>
            </summary>
            {isOpen && <RecordDiff record={record} isReversed />}
        </details>
    );
}
