import type { JSX } from 'preact';
import { Copy } from './Copy';
import { Empty } from './Problem';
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
                    <dd>
                        <span class="mono">
                            <Visible text={pairs?.[name] ?? ''} />
                        </span>
                        <Copy text={pairs?.[name] ?? ''} what={`value of ${name}`} />
                    </dd>
                </div>
            ))}
        </dl>
    );
}
