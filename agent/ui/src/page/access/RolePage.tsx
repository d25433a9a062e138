import type { JSX } from 'preact';
import type { Role } from '../../api/acl';
import { read } from '../../api/client';
import { refresh, useLive } from '../../api/live';
import { DeleteButton } from '../../part/DeleteButton';
import { EditForm } from '../../part/EditForm';
import { Page } from '../../part/Page';
import { Loading } from '../../part/Problem';
import { useDatacenter } from '../../route/router';
import { Gone } from './Gone';
import { objectPath } from './objectPath';
import { RoleFields } from './RoleFields';
import { UsedBy } from './UsedBy';
import { useDraft } from './useDraft';
import { lossText, useUses } from './useUses';

const PARENT = { to: 'acls/roles', name: 'Roles' };

/** A role and its permissions, looked up by ID or name. */
export function RolePage({ id }: { id: string }): JSX.Element {
    const datacenter = useDatacenter();
    const { value: current, error } = useLive<Role>(objectPath('role', id, datacenter));
    const draft = useDraft(current);
    const uses = useUses('role', current);
    const role = draft.value;
    if (role === undefined) {
        return (
            <Page title="Role" parent={PARENT}>
                {error ? <Gone error={error} what="role" /> : <Loading />}
            </Page>
        );
    }
    const name = current?.Name ?? role.Name;
    const save = async () => {
        const path = objectPath('role', role.ID, datacenter);
        draft.reset((await read<Role>(path, { method: 'PUT', body: role })).value);
        refresh('/v1/acl/');
    };
    return (
        <Page
            title={name}
            parent={PARENT}
            actions={
                <DeleteButton
                    what="role"
                    name={name}
                    path={objectPath('role', role.ID, datacenter)}
                    back={PARENT.to}
                    warning={() => lossText('role', role.ID, name, datacenter)}
                />
            }
        >
            {error && <Gone error={error} what="role" />}
            <EditForm
                what="role"
                isChanged={draft.isChanged}
                isOutdated={draft.isOutdated}
                onSave={save}
                onDiscard={() => draft.reset()}
            >
                <RoleFields role={role} onChange={draft.change} />
            </EditForm>
            {uses && <UsedBy uses={uses} filter={`role:${name}`} />}
        </Page>
    );
}
