import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import type { HistoryRecord } from '../../api/history';
import { firstTimeOf } from '../../api/repeats';
import { Link } from '../../route/router';
import { count } from '../../text/numbers';
import { lengthOf } from '../../text/time';
import { isOfHealth } from './describe';
import { filterFor } from './timelineQuery';

/** Says how many changes a collapsed row stands for, and links to all of them. */
export function RepeatCount({ record }: { record: HistoryRecord }): JSX.Element | null {
    if (!record.Repeats) {
        return null;
    }
    const span = Date.parse(record.Time) - Date.parse(firstTimeOf(record));
    return (
        <>
            {' '}
            <Link
                to={withQuery('timeline', { filter: filterFor(record), repeats: 'all' })}
                class="tag history-repeats"
                title="Show every record"
            >
                {count(record.Repeats + 1)} {isOfHealth(record) ? 'changes' : 'times'} in{' '}
                {lengthOf(Math.max(1000, span))}
            </Link>
        </>
    );
}
