import type { JSX } from 'preact';
import type { BindingRule } from '../../api/acl';
import { pathOf } from '../../route/address';
import { Link } from '../../route/router';

const BIND_TYPES: Readonly<Record<string, string>> = {
    service: 'Service identity',
    node: 'Node identity',
    role: 'Role',
    policy: 'Policy',
    'templated-policy': 'Template',
};

/** The permissions that a login receives, and under which conditions. */
export function BindingRules({ rules }: { rules: readonly BindingRule[] }): JSX.Element {
    return (
        <section class="card access-facts stack">
            <h2>Binding rules</h2>
            {rules.length === 0 ? (
                <p class="soft">
                    There are no binding rules, so all logins fail. Create one with{' '}
                    <code>praetor acl binding-rule create</code>.
                </p>
            ) : (
                <div class="access-table">
                    <table>
                        <thead>
                            <tr>
                                <th scope="col">Grants</th>
                                <th scope="col">Selector</th>
                                <th scope="col">Description</th>
                            </tr>
                        </thead>
                        <tbody>
                            {rules.map((rule) => (
                                <tr key={rule.ID}>
                                    <td class="text">
                                        {BIND_TYPES[rule.BindType] ?? rule.BindType} <BindName rule={rule} />
                                        {rule.BindVars?.name && (
                                            <>
                                                {' for '}
                                                <code>{rule.BindVars.name}</code>
                                            </>
                                        )}
                                    </td>
                                    <td class="text">{rule.Selector ? <code>{rule.Selector}</code> : 'All logins'}</td>
                                    <td class="text soft">{rule.Description}</td>
                                </tr>
                            ))}
                        </tbody>
                    </table>
                </div>
            )}
        </section>
    );
}

/** Links to the role or policy unless its name is interpolated at login. */
function BindName({ rule: { BindType, BindName } }: { rule: BindingRule }): JSX.Element {
    const page = BindType === 'role' ? 'roles' : BindType === 'policy' ? 'policies' : undefined;
    const name = <code>{BindName}</code>;
    return page && !BindName.includes('$') ? <Link to={pathOf('acls', page, BindName)}>{name}</Link> : name;
}
