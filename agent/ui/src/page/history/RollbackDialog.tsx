import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ApiError, withQuery } from '../../api/client';
import {
    HISTORY,
    type HistoryPage,
    type HistoryRecord,
    isTemporary,
    readDiff,
    rollBack,
    type Selection,
} from '../../api/history';
import { mayHaveApplied, Unconfirmed } from '../../api/keyChanges';
import { useHistory } from '../../api/useHistory';
import { Dialog } from '../../part/dialogs';
import { FormError } from '../../part/FormError';
import { notify } from '../../part/notices';
import { Loading } from '../../part/Problem';
import { useSubmit } from '../../part/useSubmit';
import { Visible } from '../../part/Visible';
import { useDatacenter } from '../../route/router';
import { useSession } from '../../session/useSession';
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
    const selections = [target.selection, ...(target.others ?? [])];
    const names = selections.map(({ name, prefix }) => visible(name ?? prefix ?? '')).join(' and ');
    const token = useSession()?.accessor;
    return (
        <Dialog title={`Roll back ${names}`} onClose={onClose} wide>
            <p>
                This undoes the change of {clockTime(target.record.Time)} and all later changes there. History records
                the rollback, so you can undo it too.
            </p>
            <Preview
                key={`${attempt} ${token}`}
                selections={selections}
                to={target.record.Index - 1}
                onClose={onClose}
                onReload={() => setAttempt(attempt + 1)}
            />
        </Dialog>
    );
}

interface PreviewProps {
    readonly selections: readonly Selection[];
    /** The index to return to. */
    readonly to: number;
    readonly onClose: () => void;
    readonly onReload: () => void;
}

const PAGE_SIZE = 1_000;

const countOf = (page: HistoryPage | undefined) => page?.records.filter((each) => !isTemporary(each)).length ?? 0;

/** Rolls back one selection, and returns the number of changed objects. */
async function undo(selection: Selection, to: number, preview: HistoryPage, dc: string): Promise<number> {
    try {
        return await rollBack(selection, to, preview.index, dc);
    } catch (error) {
        // Without a response, or after a conflict with its own repeat, the rollback succeeded if nothing is left to undo.
        if (mayHaveApplied(error) || isConflict(error)) {
            const left = await readDiff(selection, to, dc).catch(() => undefined);
            if (left && left.next === undefined && countOf(left) === 0) {
                return countOf(preview);
            }
        }
        throw mayHaveApplied(error) ? new Unconfirmed(error as ApiError) : error;
    }
}

const isConflict = (error: unknown) => error instanceof ApiError && error.status === 409;

function Preview({ selections, to, onClose, onReload }: PreviewProps): JSX.Element {
    const dc = useDatacenter();
    const [pages, setPages] = useState(() => selections.map((): HistoryPage | undefined => undefined));
    const [done, setDone] = useState(0);
    const submission = useSubmit();
    const objects = (count: number) => (selections[0]?.kind === 'key' ? counted(count, 'key') : 'the config entry');
    const apply = async () => {
        let changed = 0;
        for (const [position, selection] of selections.entries()) {
            const page = pages[position];
            changed += page && countOf(page) > 0 ? await undo(selection, to, page, dc) : 0;
            setDone(changed);
        }
        notify(`Rolled back ${objects(changed)}.`);
        onClose();
    };
    const isOutdated =
        submission.error !== undefined &&
        (done > 0 || isConflict(submission.error) || submission.error instanceof Unconfirmed);
    const isLoaded = !pages.includes(undefined);
    const count = pages.reduce((sum, page) => sum + countOf(page), 0);
    return (
        <>
            {isLoaded && pages.every((page) => page?.records.length === 0) && (
                <p>There is nothing to roll back: the recorded content is the same as it was then.</p>
            )}
            <div class="rollback-changes stack">
                {selections.map((selection, position) => (
                    <Changes
                        key={position}
                        path={withQuery(HISTORY, { ...selection, diff: true, since: to, limit: PAGE_SIZE, dc })}
                        onPage={(page) => setPages((old) => old.with(position, page))}
                    />
                ))}
            </div>
            {isOutdated && done > 0 && <p role="status">Rolled back {objects(done)} before this error.</p>}
            <FormError error={submission.error} />
            <footer class="row dialog-foot">
                <button type="button" class="button" onClick={onClose}>
                    Cancel
                </button>
                {isOutdated && (
                    <button type="button" class="button main" onClick={onReload}>
                        Reload preview
                    </button>
                )}
                {isLoaded && count > 0 && !isOutdated && (
                    <button
                        type="button"
                        class="button main danger"
                        disabled={submission.isBusy}
                        onClick={() => void submission.run(apply)}
                    >
                        Roll back {pages.some((page) => page?.next !== undefined) && 'more than '}
                        {objects(count)}
                    </button>
                )}
            </footer>
        </>
    );
}

/** Lists what rolling back one selection would change. */
function Changes({ path, onPage }: { path: string; onPage: (page: HistoryPage | undefined) => void }): JSX.Element {
    const { value: page, error, loadOlder } = useHistory(path, false);
    const paging = useSubmit();
    // biome-ignore lint/correctness/useExhaustiveDependencies: the callback is new in every render
    useEffect(() => onPage(page), [page]);
    const listed = page?.records.length ?? 0;
    return (
        <>
            {page === undefined && !error && <Loading />}
            {page?.excluded?.map((prefix) => (
                <p key={prefix}>
                    <Visible text={prefix} /> will be skipped: it is excluded from history, so only a snapshot can
                    restore it.
                </p>
            ))}
            {page && listed > 0 && (
                <div class="compared card">
                    {page.records.map((each) => (
                        <Undo key={keyOf(each)} record={each} isInitiallyOpen={listed <= 3 && !isTemporary(each)} />
                    ))}
                    {page.next !== undefined && loadOlder && (
                        <p>
                            <button type="button" class="button small" onClick={() => void paging.run(loadOlder)}>
                                Show more
                            </button>
                        </p>
                    )}
                </div>
            )}
            <FormError error={error ?? paging.error} />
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
