import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Role } from '../../api/acl';
import { read, withQuery } from '../../api/client';
import { EditForm } from '../../part/EditForm';
import { Page } from '../../part/Page';
import { useReplace } from '../../part/useReplace';
import { useDatacenter } from '../../route/router';
import { RoleFields, type RoleText } from './RoleFields';

export function NewRole(): JSX.Element {
    const datacenter = useDatacenter();
    const go = useReplace();
    const [role, setRole] = useState<RoleText>({ Name: '', Description: '' });
    const create = async () => {
        const path = withQuery('/v1/acl/role', { dc: datacenter });
        const { value } = await read<Role>(path, { method: 'PUT', body: role });
        go(`acls/roles/${value.ID}`);
    };
    return (
        <Page title="New role" parent={{ to: 'acls/roles', name: 'Roles' }}>
            <EditForm what="role" isChanged={role.Name !== ''} onSave={create} isNew>
                <RoleFields role={role} onChange={(part) => setRole((old) => ({ ...old, ...part }))} />
            </EditForm>
        </Page>
    );
}
