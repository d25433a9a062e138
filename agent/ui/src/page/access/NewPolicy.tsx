import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Policy } from '../../api/acl';
import { read, withQuery } from '../../api/client';
import { EditForm } from '../../part/EditForm';
import { Page } from '../../part/Page';
import { useDatacenter, useParameter } from '../../route/router';
import { PolicyFields, type PolicyText } from './PolicyFields';

const EMPTY: PolicyText = { Name: '', Description: '', Rules: '' };

import { useReplace } from '../../part/useReplace';

/** The form for a new policy. The `rules` parameter prefills a missing rule. */
export function NewPolicy(): JSX.Element {
    const datacenter = useDatacenter();
    const go = useReplace();
    const [rules] = useParameter('rules');
    const [policy, setPolicy] = useState({ ...EMPTY, Rules: rules });
    const create = async () => {
        const path = withQuery('/v1/acl/policy', { dc: datacenter });
        const { value } = await read<Policy>(path, { method: 'PUT', body: policy });
        go(`acls/policies/${value.ID}`);
    };
    return (
        <Page title="New policy" parent={{ to: 'acls/policies', name: 'Policies' }}>
            <EditForm what="policy" isChanged={policy.Name !== '' || policy.Rules !== rules} onSave={create} isNew>
                <PolicyFields policy={policy} onChange={(part) => setPolicy((old) => ({ ...old, ...part }))} />
            </EditForm>
        </Page>
    );
}
