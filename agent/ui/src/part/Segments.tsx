import type { JSX } from 'preact';
import './Segments.css';

interface SegmentsProps<Value extends string> {
    /** The accessible name of the group. */
    readonly label: string;
    readonly options: readonly (readonly [Value, string])[];
    readonly value: Value;
    readonly onChoose: (value: Value) => void;
}

/** A segmented control for choosing one of a few options. */
export function Segments<Value extends string>(props: SegmentsProps<Value>): JSX.Element {
    return (
        <div class="segments" role="radiogroup" aria-label={props.label}>
            {props.options.map(([value, name]) => (
                <label key={value}>
                    <input
                        type="radio"
                        class="visually-hidden"
                        name={props.label}
                        checked={value === props.value}
                        onChange={() => props.onChoose(value)}
                    />
                    <span>{name}</span>
                </label>
            ))}
        </div>
    );
}
