import type { JSX } from 'preact';
import { clockTime, lengthOf } from '../text/time';
import { useNow } from './useNow';

interface SinceProps {
    /** An RFC 3339 time, or empty if only `before` is known. */
    readonly since: string;
    readonly before?: string;
}

/** Shows how long a state has lasted, with its start time as a tooltip. */
export function Since({ since, before = '' }: SinceProps): JSX.Element | null {
    const now = useNow();
    const time = since || before;
    if (time === '') {
        return null;
    }
    const length = lengthOf(now - Date.parse(time));
    const word = since === '' ? 'for more than' : 'for';
    return (
        <time dateTime={time} title={`${since === '' ? 'Before' : 'Since'} ${clockTime(time)}`}>
            {word} {length}
        </time>
    );
}
