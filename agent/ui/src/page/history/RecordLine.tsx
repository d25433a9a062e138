import type { ComponentChildren, JSX } from 'preact';
import type { HistoryRecord } from '../../api/history';
import { Icon } from '../../part/Icon';
import { Visible } from '../../part/Visible';
import { useSession } from '../../session/useSession';
import { bylineOf } from './describe';

interface RecordLineProps {
    readonly record: HistoryRecord;
    /** The kind of change. */
    readonly label: string;
    /** The button that expands the row, if it has details. */
    readonly toggle: { readonly name: string; readonly isOpen: boolean; readonly onToggle: () => void } | undefined;
    readonly children: ComponentChildren;
}

const CLOCK = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });

/** The part of a history row that is always shown: the time, the kind, a description and the author. */
export function RecordLine({ record, label, toggle, children }: RecordLineProps): JSX.Element {
    const own = useSession()?.accessor;
    return (
        <div class="history-line">
            <time class="soft" dateTime={record.Time} title={record.Time}>
                {CLOCK.format(new Date(record.Time))}
            </time>
            <span class={`tag history-kind-${record.Kind}`}>{label}</span>
            <div class="history-text">{children}</div>
            <span class="history-author soft">
                <Visible text={bylineOf(record, own)} />
            </span>
            {toggle && (
                <button
                    type="button"
                    class="button bare small"
                    aria-label={toggle.name}
                    title={toggle.name}
                    aria-expanded={toggle.isOpen}
                    onClick={toggle.onToggle}
                >
                    <Icon name={toggle.isOpen ? 'down' : 'right'} size={16} />
                </button>
            )}
        </div>
    );
}

/** The message that the author gave, such as a commit ID. */
export function Message({ record: { Author } }: { record: HistoryRecord }): JSX.Element | null {
    return Author.Message ? (
        <p class="soft">
            <Visible text={Author.Message} />
        </p>
    ) : null;
}
