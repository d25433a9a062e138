import type { JSX } from 'preact';
import { Copy } from '../../part/Copy';
import { Empty } from '../../part/Problem';
import { RulesText } from './RulesText';

const FILE = `acl {
  enabled                  = true
  default_policy           = "allow"
  enable_token_persistence = true
}`;

/** Explains that ACLs are disabled and how to enable them. */
export function AccessOff(): JSX.Element {
    return (
        <Empty title="ACLs are disabled">
            <div class="stack">
                <p>Anyone who can reach an agent can read and write everything. To enable ACLs:</p>
                <ol class="steps stack">
                    <li>
                        Add this configuration to every agent, then restart the agents one at a time, servers first. No
                        requests are denied yet.
                        <div class="row">
                            <RulesText text={FILE} />
                            <Copy text={FILE} what="configuration" />
                        </div>
                    </li>
                    <li>
                        Create the bootstrap token with “Log in” or <code>praetor acl bootstrap</code>.
                    </li>
                    <li>Create tokens for your agents and applications, and configure them to use those tokens.</li>
                    <li>
                        Change <code>default_policy</code> to <code>"deny"</code> and restart the agents again.
                    </li>
                </ol>
            </div>
        </Empty>
    );
}
