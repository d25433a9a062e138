import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { maskSecrets } from '../text/secrets';
import { Copy } from './Copy';
import { Empty } from './Problem';
import { Reveal } from './Reveal';
import { Visible } from './Visible';
import './Pairs.css';

interface PairsProps {
    /** The kind of pairs, such as "metadata". */
    readonly what: string;
    readonly pairs: Readonly<Record<string, string>> | null | undefined;
}

/** Name/value pairs, sorted by name. */
export function Pairs({ what, pairs }: PairsProps): JSX.Element {
    const names = Object.keys(pairs ?? {}).sort();
    if (names.length === 0) {
        return <Empty title={`No ${what}`} />;
    }
    return (
        <dl class="pairs card">
            {names.map((name) => (
                <div key={name}>
                    <dt>
                        <Visible text={name} />
                    </dt>
                    <Value name={name} value={pairs?.[name] ?? ''} />
                </div>
            ))}
        </dl>
    );
}

function Value({ name, value }: { name: string; value: string }): JSX.Element {
    const [isRevealed, setRevealed] = useState(false);
    const masked = maskSecrets(name, value);
    return (
        <dd>
            <span class="mono">
                <Visible text={isRevealed ? value : (masked ?? value)} />
            </span>
            {masked && <Reveal what={name} isRevealed={isRevealed} onChange={setRevealed} />}
            <Copy text={value} what={`value of ${name}`} />
        </dd>
    );
}
