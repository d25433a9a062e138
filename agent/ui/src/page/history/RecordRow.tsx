import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { HistoryRecord, Selection, Version } from '../../api/history';
import { Action } from '../../part/Action';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { Link } from '../../route/router';
import { toRollBack } from '../../session/permissions';
import { useSession } from '../../session/useSession';
import { counted } from '../../text/numbers';
import { errorOf } from '../../text/output';
import { actionOf, field, healthOfVersion, isOfHealth, keyOf, labelOf, subjectOf } from './describe';
import { RecordDiff } from './RecordDiff';
import { Message, RecordLine } from './RecordLine';
import { RepeatCount } from './RepeatCount';
import { TrialDetail } from './TrialDetail';
import { trialOf } from './trials';

/** A request to restore the selected objects to their state before a record. */
export interface RollbackTarget {
    readonly selection: Selection;
    /** Further objects, which are restored afterwards. */
    readonly others?: readonly Selection[];
    readonly record: HistoryRecord;
}

export interface RecordRowProps {
    readonly record: HistoryRecord;
    /** Records that share this row. */
    readonly folded?: readonly HistoryRecord[];
    /** A folder that can be rolled back as a whole. */
    readonly folder: string | undefined;
    /** Set within the row of a write, which already shows the message. */
    readonly isNested?: boolean;
    readonly onRollBack: (target: RollbackTarget) => void;
}

/** One record. Expands to show its diff and the rollback buttons. */
export function RecordRow({ record, folded = [], folder, isNested, onRollBack }: RecordRowProps): JSX.Element {
    const [isOpen, setOpen] = useState(false);
    const [isUnfolded, setUnfolded] = useState(false);
    const own = useSession()?.accessor;
    const { Kind: kind, Name, Index, Author } = record;

    const trial = trialOf(record);
    const hasDiff = kind !== 'leader' && kind !== 'restore';
    return (
        <li class="history-record">
            <RecordLine
                record={record}
                label={labelOf(record)}
                toggle={
                    hasDiff ? { name: trial ? 'Details' : 'Diff', isOpen, onToggle: () => setOpen(!isOpen) } : undefined
                }
            >
                <Subject record={record} /> <Visible text={actionOf(record, own)} />
                <RepeatCount record={record} /> {isOfHealth(record) && <Transition record={record} />}
                {folded.length > 0 && (
                    <button
                        type="button"
                        class="history-fold"
                        aria-expanded={isUnfolded}
                        onClick={() => setUnfolded(!isUnfolded)}
                    >
                        {kind === 'check'
                            ? `and ${counted(folded.length, 'more check')}`
                            : `with ${counted(folded.length, 'check')}`}
                    </button>
                )}
                {!isNested && <Message record={record} />}
            </RecordLine>
            {isOpen && (
                <div class="history-detail">
                    {trial ? <TrialDetail trial={trial} /> : <RecordDiff record={record} />}
                    <div class="row diff-note">
                        <span class="soft text">
                            Index {Index}
                            {Author.AccessorID && ` · accessor ID ${Author.AccessorID}`}
                        </span>
                        {(kind === 'key' || kind === 'config') && (
                            <span class="row push">
                                {folder && (
                                    <Action
                                        needs={toRollBack(record)}
                                        class="button small"
                                        onClick={() => onRollBack({ selection: { kind, prefix: folder }, record })}
                                    >
                                        Roll back folder
                                    </Action>
                                )}
                                <Action
                                    needs={toRollBack(record)}
                                    class="button small"
                                    onClick={() => onRollBack({ selection: { kind, name: Name }, record })}
                                >
                                    Roll back
                                </Action>
                            </span>
                        )}
                    </div>
                </div>
            )}
            {isUnfolded && (
                <ol class="history-detail">
                    {folded.map((each) => (
                        <RecordRow key={keyOf(each)} record={each} folder={folder} onRollBack={onRollBack} />
                    ))}
                </ol>
            )}
        </li>
    );
}

/** The name of a record's object, linked to its page if it has one. */
export function Subject({ record }: { record: HistoryRecord }): JSX.Element {
    const { name, to } = subjectOf(record);
    const text = <Visible text={name} />;
    return to === undefined ? <strong>{text}</strong> : <Link to={to}>{text}</Link>;
}

/** A check's old and new status, and the reason for a failure. */
function Transition({ record: { ID, Before, After } }: { record: HistoryRecord }): JSX.Element | null {
    if (After === null) {
        return null;
    }
    const health = (version: Version) => healthOfVersion(ID, version);
    const reason = ['passing', 'other-role'].includes(health(After))
        ? ''
        : errorOf(field(After, 'Output') || field(After, 'Notes'));
    return (
        <>
            {Before !== null && health(Before) !== health(After) && (
                <>
                    <Status health={health(Before)} /> →{' '}
                </>
            )}
            <Status health={health(After)} />
            {reason !== '' && (
                <p class="soft clamp">
                    <Visible text={reason} />
                </p>
            )}
        </>
    );
}
