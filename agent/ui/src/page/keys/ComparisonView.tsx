import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ValueDiff } from '../../part/code/MaskedDiff';
import { Visible } from '../../part/Visible';
import type { Comparison, Difference } from '../../text/keyTransactions';
import { counted } from '../../text/numbers';

interface ComparisonViewProps {
    readonly comparison: Comparison;
    readonly overwrites: boolean;
    readonly onOverwrite: (overwrites: boolean) => void;
}

/** The maximum number of names listed. The rest are only counted. */
const MAX_ITEMS = 300;

const SIDES = ['Stored', 'New'] as const;

/** Shows which keys are new, which would be overwritten and which are unchanged. */
export function ComparisonView({ comparison, overwrites, onOverwrite }: ComparisonViewProps): JSX.Element {
    const { added, differing, equal } = comparison;
    const locked = differing.filter(({ before }) => before.Session).length;
    const permanent = differing.filter(({ hadTtl, change }) => hadTtl && change.write?.ttlOf === undefined).length;
    const others =
        differing.length === 1
            ? 'the key that differs'
            : `the ${differing.length.toLocaleString('en')} keys that differ`;
    return (
        <>
            <div class="compared card">
                {added.length > 0 && (
                    <details open={added.length < 12}>
                        <summary>{added.length.toLocaleString('en')} new</summary>
                        <Names of={added.map(({ write }) => write?.key ?? '')} />
                    </details>
                )}
                {differing.length > 0 && (
                    <details open>
                        <summary>{differing.length.toLocaleString('en')} with a different value, flags or TTL</summary>
                        <ul>
                            {differing.slice(0, MAX_ITEMS).map((difference) => (
                                <DifferenceView key={difference.before.Key} difference={difference} />
                            ))}
                        </ul>
                        {differing.length > MAX_ITEMS && (
                            <p>and {(differing.length - MAX_ITEMS).toLocaleString('en')} more</p>
                        )}
                    </details>
                )}
                {equal.length > 0 && <p>{equal.length.toLocaleString('en')} unchanged</p>}
                {added.length + differing.length + equal.length === 0 && <p>There are no keys.</p>}
            </div>
            {differing.length > 0 && (
                <label class="row">
                    <input
                        type="checkbox"
                        checked={overwrites}
                        onChange={(event) => onOverwrite(event.currentTarget.checked)}
                    />
                    Overwrite {others}
                </label>
            )}
            {locked > 0 && (
                <p class="partial">Overwriting changes {counted(locked, 'locked key')}, without releasing the lock.</p>
            )}
            {permanent > 0 && <p class="partial">Overwriting removes the TTL of {counted(permanent, 'key')}.</p>}
        </>
    );
}

function Names({ of }: { of: readonly string[] }): JSX.Element {
    return (
        <>
            <ul>
                {of.slice(0, MAX_ITEMS).map((name) => (
                    <li key={name}>
                        <Visible text={name} />
                    </li>
                ))}
            </ul>
            {of.length > MAX_ITEMS && <p>and {(of.length - MAX_ITEMS).toLocaleString('en')} more</p>}
        </>
    );
}

/** A key that would be overwritten. Expands to show the diff. */
function DifferenceView({ difference }: { difference: Difference }): JSX.Element {
    const { before, change, hadTtl } = difference;
    const [isOpen, setOpen] = useState(false);
    return (
        <li>
            <details onToggle={(event) => setOpen(event.currentTarget.open)}>
                <summary>
                    <Visible text={before.Key} /> {before.Session && <span class="tag">locked</span>}{' '}
                    {hadTtl && <span class="tag">TTL</span>}
                </summary>
                {isOpen && (
                    <ValueDiff
                        name={before.Key}
                        values={[before.Value ?? '', change.write?.value ?? '']}
                        names={SIDES}
                    />
                )}
                {isOpen && String(before.Flags) !== String(change.write?.flags) && (
                    <p>
                        Flags change from {before.Flags} to {change.write?.flags}
                    </p>
                )}
            </details>
        </li>
    );
}
