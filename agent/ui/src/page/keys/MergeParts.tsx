import type { JSX } from 'preact';
import { useId } from 'preact/hooks';
import type { Choice, Part } from '../../text/merge';
import './MergeParts.css';

interface MergePartsProps {
    readonly parts: readonly Part[];
    readonly flags: Part;
    readonly choose: (part: Part) => Choice | undefined;
    readonly onChoose: (part: Part, choice: Choice) => void;
}

/** The number of context lines around a change. */
const CONTEXT_LINES = 2;

/** Shows two versions part by part, with a choice of side wherever they differ. */
export function MergeParts({ parts, flags, choose, onChoose }: MergePartsProps): JSX.Element {
    const group = useId();
    const pair = (part: Part, name: string) => {
        const side = (choice: Choice, owner: string) => (
            <label class={choose(part) === choice ? 'chosen' : undefined}>
                <input
                    type="radio"
                    name={group + name}
                    aria-label={`${owner}, ${name}`}
                    checked={choose(part) === choice}
                    onChange={() => onChoose(part, choice)}
                />
                <pre>{part[choice].length === 0 ? <i>no lines</i> : part[choice].join('\n')}</pre>
            </label>
        );
        return (
            // Radio buttons that swap groups in place would uncheck each other.
            <div key={part.id + name} class={part.by === 'both' ? 'merge-pair merge-both' : 'merge-pair'}>
                {side('theirs', 'Theirs')}
                {side('mine', 'Yours')}
            </div>
        );
    };
    return (
        <div class="merge card">
            <div class="merge-pair merge-head">
                <span>Theirs</span>
                <span>Yours</span>
            </div>
            {flags.by !== 'nobody' && (
                <>
                    <p>Flags</p>
                    {pair(flags, 'flags')}
                    <p>Value</p>
                </>
            )}
            {parts.map((part, index) =>
                part.by === 'nobody' ? (
                    <Equal key={part.id} lines={part.mine} isFirst={index === 0} isLast={index === parts.length - 1} />
                ) : (
                    pair(part, `change ${index + 1}`)
                ),
            )}
        </div>
    );
}

function Equal({
    lines,
    isFirst,
    isLast,
}: {
    lines: readonly string[];
    isFirst: boolean;
    isLast: boolean;
}): JSX.Element {
    const start = isFirst ? 0 : CONTEXT_LINES;
    const end = isLast ? 0 : CONTEXT_LINES;
    const hidden = lines.length - start - end;
    if (hidden < 2) {
        return <pre>{lines.join('\n')}</pre>;
    }
    return (
        <>
            {start > 0 && <pre>{lines.slice(0, start).join('\n')}</pre>}
            <p class="soft">{hidden.toLocaleString('en')} unchanged lines</p>
            {end > 0 && <pre>{lines.slice(-end).join('\n')}</pre>}
        </>
    );
}
