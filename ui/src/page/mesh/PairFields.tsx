import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { useFetched } from '../../api/useFetched';
import { useDatacenter } from '../../route/router';
import { TextField } from './fields';

export interface Pair {
    readonly SourceName: string;
    readonly DestinationName: string;
}

const MAX_SUGGESTIONS = 1000;

/** Fields for a source and a destination, which suggest the registered services. */
export function PairFields({ value, onChange }: { value: Pair; onChange: (pair: Pair) => void }): JSX.Element {
    const services = useFetched<object>(withQuery('/v1/catalog/services', { dc: useDatacenter() }), undefined);
    const names = Object.keys(services ?? {}).filter((name) => !name.endsWith('-sidecar-proxy'));
    return (
        <div class="mesh-fields">
            <TextField
                label="Source"
                required
                list="services"
                value={value.SourceName}
                onChange={(SourceName) => onChange({ ...value, SourceName })}
            />
            <TextField
                label="Destination"
                required
                list="services"
                value={value.DestinationName}
                onChange={(DestinationName) => onChange({ ...value, DestinationName })}
            />
            <datalist id="services">
                {names.slice(0, MAX_SUGGESTIONS).map((name) => (
                    <option key={name} value={name} />
                ))}
            </datalist>
        </div>
    );
}
