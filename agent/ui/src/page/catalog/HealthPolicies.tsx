import type { JSX } from 'preact';
import { refresh, useLive } from '../../api/live';
import { type ServiceDefaults, saveMeta, serviceDefaultsPath } from '../../api/serviceDefaults';
import { EditForm } from '../../part/EditForm';
import { Loading, Problem } from '../../part/Problem';
import { useDraft } from '../access/useDraft';
import { TextField } from '../mesh/fields';

const FLAP_WINDOW = 'praetor-flap-window';
const PROTECT_THRESHOLD = 'praetor-protect-threshold';

const policiesOf = ({ Meta, ModifyIndex }: ServiceDefaults) => ({
    window: Meta?.[FLAP_WINDOW] ?? '',
    threshold: Meta?.[PROTECT_THRESHOLD] ?? '',
    ModifyIndex,
});

/** Edits a service's flap window and protect threshold. */
export function HealthPolicies({ service }: { service: string }): JSX.Element {
    const { value, error } = useLive<readonly ServiceDefaults[]>(serviceDefaultsPath(service));
    return (
        <>
            {error && <Problem error={error} />}
            {value === undefined && !error && <Loading />}
            {value && <PolicyForm entry={value[0] ?? { Name: service, ModifyIndex: 0 }} />}
        </>
    );
}

function PolicyForm({ entry }: { entry: ServiceDefaults }): JSX.Element {
    const stored = policiesOf(entry);
    const { value = stored, change, isChanged, isOutdated, reset } = useDraft(stored);
    const save = async () => {
        const saved = await saveMeta(entry, {
            [FLAP_WINDOW]: value.window.trim(),
            [PROTECT_THRESHOLD]: value.threshold.trim(),
        });
        reset(saved && policiesOf(saved));
        refresh('/v1/config/service-defaults');
    };
    return (
        <EditForm
            what="config entry"
            resource="service"
            segment={entry.Name}
            isChanged={isChanged}
            isOutdated={isOutdated}
            onSave={save}
            onDiscard={() => reset()}
        >
            <p class="soft">
                These policies are stored in the <code>service-defaults</code> config entry, and apply in every
                datacenter. Leave a field empty to turn its policy off.
            </p>
            <TextField
                label="Flap window"
                placeholder="Off"
                value={value.window}
                onChange={(window) => change({ window })}
                hint="From 5s to 1h, such as 2m. A check that turns critical three times within the window is held critical until a whole window passes without a failure."
            />
            <TextField
                label="Protect threshold"
                placeholder="Off"
                value={value.threshold}
                onChange={(threshold) => change({ threshold })}
                hint="Above 0 and at most 1, such as 0.5. When a smaller share of the instances is healthy, clients also discover the unhealthy ones. Never set it where checks select a primary."
            />
        </EditForm>
    );
}
