import type { JSX } from 'preact';
import { GLOBAL_MANAGEMENT, GLOBAL_READ_ONLY, type Policy } from '../../api/acl';
import { read } from '../../api/client';
import { refresh, useLive } from '../../api/live';
import { DeleteButton } from '../../part/DeleteButton';
import { EditForm } from '../../part/EditForm';
import { Page } from '../../part/Page';
import { Loading } from '../../part/Problem';
import { useDatacenter } from '../../route/router';
import { Gone } from './Gone';
import { objectPath } from './objectPath';
import { PolicyFields } from './PolicyFields';
import { RulesText } from './RulesText';
import { UsedBy } from './UsedBy';
import { useDraft } from './useDraft';
import { lossText, useUses } from './useUses';

const PARENT = { to: 'acls/policies', name: 'Policies' };

/** A policy and its rules, looked up by ID or name. */
export function PolicyPage({ id }: { id: string }): JSX.Element {
    const datacenter = useDatacenter();
    const { value: current, error } = useLive<Policy>(objectPath('policy', id, datacenter));
    const draft = useDraft(current);
    const uses = useUses('policy', current);
    const policy = draft.value;
    if (policy === undefined) {
        return (
            <Page title="Policy" parent={PARENT}>
                {error ? <Gone error={error} what="policy" /> : <Loading />}
            </Page>
        );
    }
    const isBuiltin = policy.ID === GLOBAL_MANAGEMENT || policy.ID === GLOBAL_READ_ONLY;
    const name = current?.Name ?? policy.Name;
    const save = async () => {
        const path = objectPath('policy', policy.ID, datacenter);
        draft.reset((await read<Policy>(path, { method: 'PUT', body: policy })).value);
        refresh('/v1/acl/');
    };
    return (
        <Page
            title={name}
            parent={PARENT}
            beside={isBuiltin && <span class="tag">built-in</span>}
            actions={
                !isBuiltin && (
                    <DeleteButton
                        what="policy"
                        name={name}
                        path={objectPath('policy', policy.ID, datacenter)}
                        back={PARENT.to}
                        warning={() => lossText('policy', policy.ID, name, datacenter)}
                    />
                )
            }
        >
            {error && <Gone error={error} what="policy" />}
            {policy.ID === GLOBAL_READ_ONLY ? (
                <section class="card access-facts stack">
                    <p>{policy.Description}</p>
                    <RulesText text={policy.Rules.trim()} />
                </section>
            ) : (
                <EditForm
                    what="policy"
                    isChanged={draft.isChanged}
                    isOutdated={draft.isOutdated}
                    onSave={save}
                    onDiscard={() => draft.reset()}
                >
                    <PolicyFields policy={policy} onChange={draft.change} hasFixedRules={isBuiltin} />
                </EditForm>
            )}
            {uses && <UsedBy uses={uses} filter={`policy:${name}`} />}
        </Page>
    );
}
