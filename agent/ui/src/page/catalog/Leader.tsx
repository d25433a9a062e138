import type { JSX } from 'preact';
import { Icon } from '../../part/Icon';

/** Marks the leader's node. */
export function Leader(): JSX.Element {
    return (
        <span class="leader soft">
            <Icon name="leader" size={14} /> leader
        </span>
    );
}
