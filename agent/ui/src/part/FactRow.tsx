import type { ComponentChildren, JSX } from 'preact';
import './FactRow.css';

/** A label and its value. Facts with an empty value are omitted. */
export type Fact = readonly [name: string, value: ComponentChildren];

/** A row of short facts below a page title. */
export function FactRow({ facts }: { facts: readonly Fact[] }): JSX.Element {
    return (
        <dl class="fact-row">
            {facts
                .filter(([, value]) => value !== undefined && value !== null && value !== '' && value !== false)
                .map(([name, value]) => (
                    <div key={name}>
                        <dt>{name}</dt>
                        <dd class="text">{value}</dd>
                    </div>
                ))}
        </dl>
    );
}
