import type { JSX } from 'preact';
import { fitting } from '../text/fitting';
import { Visible } from './Visible';
import './Tags.css';

/** Shows as many tags as fit on one line, and a count of the rest. */
export function Tags({ tags, room = 34 }: { tags: readonly string[] | null; room?: number }): JSX.Element | null {
    if (!tags?.length) {
        return null;
    }
    const shown = fitting(tags, room);
    const more = tags.length - shown;
    return (
        <span class="tags" title={more > 0 ? tags.join('\n') : undefined}>
            {tags.slice(0, shown).map((tag) => (
                <span key={tag} class="tag cut">
                    <Visible text={tag} />
                </span>
            ))}
            {more > 0 && (
                <span class="soft tags-more">
                    +{more}
                    <span class="visually-hidden"> more tags</span>
                </span>
            )}
        </span>
    );
}
