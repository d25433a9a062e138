import type { JSX } from 'preact';

/** Each rule with the operations that `read` and `write` allow. */
const RULES: readonly (readonly [string, string, string])[] = [
    ['key "a"', 'read the key', 'write, delete and lock it'],
    ['service "a"', 'discover it, with its instances and checks', 'register and deregister it'],
    ['node "a"', 'see it in the catalog and the member list', 'register and deregister it'],
    ['session "a"', 'list the node’s sessions', 'create, renew and destroy them'],
    ['event "a"', 'list events with this name', 'fire them'],
    ['agent "a"', "read the agent's configuration, metrics and logs", 'make it join, leave or reload'],
    ['query "a"', 'read the prepared query', 'create, update and delete it'],
    ['acl = …', 'read policies, roles and tokens (without secrets)', 'change them; save and restore snapshots'],
    ['operator = …', 'read Raft and autopilot state', 'change their configuration; remove members'],
    ['keyring = …', 'list gossip keys', 'install, use and remove them'],
];

/** A rule reference shown next to the policy editor. */
export function RulesHelp(): JSX.Element {
    return (
        <details class="rules-help">
            <summary>Rule reference</summary>
            <p>
                <code>{'key "a" { policy = "read" }'}</code> matches one exact name, <code>key_prefix "a"</code> matches
                every name with that prefix, and <code>key_prefix ""</code> matches all names. An exact match takes
                precedence over a prefix, and a longer prefix over a shorter one. If a token’s policies have rules for
                the same name, <code>deny</code> wins, followed by <code>write</code>.
            </p>
            <table>
                <thead>
                    <tr>
                        <th scope="col">Rule</th>
                        <th scope="col">read</th>
                        <th scope="col">write (includes read)</th>
                    </tr>
                </thead>
                <tbody>
                    {RULES.map(([rule, read, write]) => (
                        <tr key={rule}>
                            <td>
                                <code>{rule}</code>
                            </td>
                            <td>{read}</td>
                            <td>{write}</td>
                        </tr>
                    ))}
                </tbody>
            </table>
        </details>
    );
}
