import type { JSX } from 'preact';
import type { HistoryRecord, Version } from '../../api/history';
import { MaskedDiff, type Sides, ValueDiff } from '../../part/code/MaskedDiff';
import { field } from './describe';
import { versionText } from './versionText';

const CHANGE: Sides = ['Before', 'After'];
const ROLLBACK: Sides = ['Now', 'After the rollback'];

/** The difference that a record made or, with `isReversed`, that undoing it would make. */
export function RecordDiff({ record, isReversed }: { record: HistoryRecord; isReversed?: boolean }): JSX.Element {
    const [old, next] = isReversed ? [record.After, record.Before] : [record.Before, record.After];
    const names = isReversed ? ROLLBACK : CHANGE;
    const both = (text: (version: Version | null) => string): Sides => [text(old), text(next)];
    if ((record.Before === null && record.Op !== 'create') || (record.After === null && record.Op !== 'delete')) {
        return <p class="diff-note soft">The values were erased from history, or predate your token's permissions.</p>;
    }
    if (record.Kind !== 'key') {
        const rules = both((version) => field(version, 'Rules'));
        return (
            <>
                <MaskedDiff
                    texts={both((version) => versionText(version, false))}
                    masked={both((version) => versionText(version, true))}
                    format="json"
                    names={names}
                />
                <MaskedDiff texts={rules} masked={rules} format="hcl" names={names} />
            </>
        );
    }
    const values = both((version) => field(version, 'Value'));
    const flags = both((version) => field(version, 'Flags') || '0');
    const sessions = both((version) => field(version, 'Session') || 'none');
    return (
        <>
            {values[0] === values[1] && (
                <p class="diff-note soft">{old && next ? 'The value is unchanged.' : 'The value is empty.'}</p>
            )}
            {flags[0] !== flags[1] && <p class="diff-note">Flags: {flags.join(' → ')}</p>}
            {sessions[0] !== sessions[1] && !isReversed && (
                <p class="diff-note text">Lock session: {sessions.join(' → ')}</p>
            )}
            <ValueDiff name={record.Name} values={values} names={names} />
        </>
    );
}
