import type { ComponentChildren, JSX } from 'preact';
import './Facts.css';

/** A label and its value. Facts with an undefined value are omitted. */
export type Fact = readonly [string, ComponentChildren];

/** A two-column list of labels and values. */
export function Facts({ facts }: { facts: readonly Fact[] }): JSX.Element {
    return (
        <dl class="facts">
            {facts
                .filter(([, value]) => value !== undefined)
                .map(([name, value]) => (
                    <div key={name}>
                        <dt>{name}</dt>
                        <dd class="text">{value}</dd>
                    </div>
                ))}
        </dl>
    );
}
