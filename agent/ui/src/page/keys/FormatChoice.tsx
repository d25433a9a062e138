import type { JSX } from 'preact';
import { FORMATS, type Format } from '../../text/languages';

interface FormatChoiceProps {
    readonly format: Format;
    readonly onChoose: (format: Format) => void;
}

export function FormatChoice({ format, onChoose }: FormatChoiceProps): JSX.Element {
    return (
        <select
            class="input key-format no-print"
            aria-label="Syntax"
            value={format}
            onChange={(event) => onChoose(event.currentTarget.value as Format)}
        >
            {FORMATS.map(([each, name]) => (
                <option key={each} value={each}>
                    {name}
                </option>
            ))}
        </select>
    );
}
