import type { JSX } from 'preact';
import { useNow } from '../../part/useNow';
import { clockTime, lengthOf } from '../../text/time';

/** Counts down to an RFC 3339 time. */
export function TimeLeft({ until }: { until: string }): JSX.Element {
    const now = useNow(1);
    return (
        <time dateTime={until} title={clockTime(until)}>
            {lengthOf(Date.parse(until) - now)}
        </time>
    );
}
