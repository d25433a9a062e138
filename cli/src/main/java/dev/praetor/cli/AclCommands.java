package dev.praetor.cli;

import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.GroupCommand;
import dev.praetor.cli.command.acl.AclBootstrapCommand;
import dev.praetor.cli.command.acl.AclListCommand;
import dev.praetor.cli.command.acl.AclListCommand.ListKind;
import dev.praetor.cli.command.acl.AclSetAgentTokenCommand;
import dev.praetor.cli.command.acl.PolicyView;
import dev.praetor.cli.command.acl.RoleView;
import dev.praetor.cli.command.acl.binding.BindingRuleCreateCommand;
import dev.praetor.cli.command.acl.binding.BindingRuleDeleteCommand;
import dev.praetor.cli.command.acl.binding.BindingRuleListCommand;
import dev.praetor.cli.command.acl.binding.BindingRuleReadCommand;
import dev.praetor.cli.command.acl.binding.BindingRuleUpdateCommand;
import dev.praetor.cli.command.acl.method.AuthMethodCreateCommand;
import dev.praetor.cli.command.acl.method.AuthMethodDeleteCommand;
import dev.praetor.cli.command.acl.method.AuthMethodReadCommand;
import dev.praetor.cli.command.acl.method.AuthMethodUpdateCommand;
import dev.praetor.cli.command.acl.method.AuthMethodView;
import dev.praetor.cli.command.acl.policy.PolicyCreateCommand;
import dev.praetor.cli.command.acl.policy.PolicyDeleteCommand;
import dev.praetor.cli.command.acl.policy.PolicyReadCommand;
import dev.praetor.cli.command.acl.policy.PolicyUpdateCommand;
import dev.praetor.cli.command.acl.role.RoleCreateCommand;
import dev.praetor.cli.command.acl.role.RoleDeleteCommand;
import dev.praetor.cli.command.acl.role.RoleReadCommand;
import dev.praetor.cli.command.acl.role.RoleUpdateCommand;
import dev.praetor.cli.command.acl.template.TemplatedPolicyListCommand;
import dev.praetor.cli.command.acl.template.TemplatedPolicyPreviewCommand;
import dev.praetor.cli.command.acl.template.TemplatedPolicyReadCommand;
import dev.praetor.cli.command.acl.token.TokenCloneCommand;
import dev.praetor.cli.command.acl.token.TokenCreateCommand;
import dev.praetor.cli.command.acl.token.TokenDeleteCommand;
import dev.praetor.cli.command.acl.token.TokenListCommand;
import dev.praetor.cli.command.acl.token.TokenReadCommand;
import dev.praetor.cli.command.acl.token.TokenUpdateCommand;

/** Creates the {@code acl} commands. Uses a switch for the same reason as {@link Commands}. */
final class AclCommands {

    private AclCommands() {}

    static Command create(String name) {
        return switch (name) {
            case "acl" -> new GroupCommand("""
                Usage: praetor acl <subcommand> [options] [args]

                  Manages access control lists (ACLs): tokens, the policies and roles that grant
                  them permissions, and the auth methods that issue tokens at login.

                      $ praetor acl bootstrap
                      $ praetor acl policy create -name=app-read -rules=@app.hcl
                      $ praetor acl token create -policy-name=app-read

                  Run a subcommand with -h for details.
                """, CommandNames.subcommandHelp("acl"));
            case "acl auth-method" -> new GroupCommand("""
                Usage: praetor acl auth-method <subcommand> [options] [args]

                  Manages auth methods. An auth method exchanges a credential from Kubernetes, a
                  JWT issuer or AWS IAM for an ACL token.

                      $ praetor acl auth-method create -type=jwt -name=ci -config=@ci.json
                      $ praetor acl auth-method list

                  Run a subcommand with -h for details.
                """, CommandNames.subcommandHelp("acl auth-method"));
            case "acl auth-method create" -> new AuthMethodCreateCommand();
            case "acl auth-method delete" -> new AuthMethodDeleteCommand();
            case "acl auth-method list" -> new AclListCommand(ListKind.AUTH_METHOD, new AuthMethodView());
            case "acl auth-method read" -> new AuthMethodReadCommand();
            case "acl auth-method update" -> new AuthMethodUpdateCommand();
            case "acl binding-rule" -> new GroupCommand("""
                Usage: praetor acl binding-rule <subcommand> [options] [args]

                  Manages binding rules, which decide the roles, policies and identities of a
                  token issued by an auth method.

                      $ praetor acl binding-rule create -method=ci -bind-type=role \\
                            -bind-name=deployers
                      $ praetor acl binding-rule list

                  Run a subcommand with -h for details.
                """, CommandNames.subcommandHelp("acl binding-rule"));
            case "acl binding-rule create" -> new BindingRuleCreateCommand();
            case "acl binding-rule delete" -> new BindingRuleDeleteCommand();
            case "acl binding-rule list" -> new BindingRuleListCommand();
            case "acl binding-rule read" -> new BindingRuleReadCommand();
            case "acl binding-rule update" -> new BindingRuleUpdateCommand();
            case "acl bootstrap" -> new AclBootstrapCommand();
            case "acl policy" -> new GroupCommand("""
                Usage: praetor acl policy <subcommand> [options] [args]

                  Manages ACL policies. A policy is a named set of rules that can be attached to
                  tokens and roles.

                      $ praetor acl policy create -name=app-read -rules=@app.hcl
                      $ praetor acl policy read -name=app-read

                  Run a subcommand with -h for details.
                """, CommandNames.subcommandHelp("acl policy"));
            case "acl policy create" -> new PolicyCreateCommand();
            case "acl policy delete" -> new PolicyDeleteCommand();
            case "acl policy list" -> new AclListCommand(ListKind.POLICY, new PolicyView());
            case "acl policy read" -> new PolicyReadCommand();
            case "acl policy update" -> new PolicyUpdateCommand();
            case "acl role" -> new GroupCommand("""
                Usage: praetor acl role <subcommand> [options] [args]

                  Manages ACL roles. A role is a named set of policies and identities that
                  several tokens can share.

                      $ praetor acl role create -name=developers -policy-name=app-read
                      $ praetor acl role list

                  Run a subcommand with -h for details.
                """, CommandNames.subcommandHelp("acl role"));
            case "acl role create" -> new RoleCreateCommand();
            case "acl role delete" -> new RoleDeleteCommand();
            case "acl role list" -> new AclListCommand(ListKind.ROLE, new RoleView());
            case "acl role read" -> new RoleReadCommand();
            case "acl role update" -> new RoleUpdateCommand();
            case "acl set-agent-token" -> new AclSetAgentTokenCommand();
            case "acl templated-policy" -> new GroupCommand("""
                Usage: praetor acl templated-policy <subcommand> [options] [args]

                  Shows templated policies: built-in policies for common cases that take a
                  variable, such as a service name.

                      $ praetor acl templated-policy list
                      $ praetor acl templated-policy preview -name=builtin/service -var=name:web

                  Run a subcommand with -h for details.
                """, CommandNames.subcommandHelp("acl templated-policy"));
            case "acl templated-policy list" -> new TemplatedPolicyListCommand();
            case "acl templated-policy preview" -> new TemplatedPolicyPreviewCommand();
            case "acl templated-policy read" -> new TemplatedPolicyReadCommand();
            case "acl token" -> new GroupCommand("""
                Usage: praetor acl token <subcommand> [options] [args]

                  Manages ACL tokens. Clients authenticate with a token's secret ID. Its
                  accessor ID identifies the token without revealing the secret.

                      $ praetor acl token create -description="web servers" -service-identity=web
                      $ praetor acl token read -accessor-id=4be56c77

                  Run a subcommand with -h for details.
                """, CommandNames.subcommandHelp("acl token"));
            case "acl token clone" -> new TokenCloneCommand();
            case "acl token create" -> new TokenCreateCommand();
            case "acl token delete" -> new TokenDeleteCommand();
            case "acl token list" -> new TokenListCommand();
            case "acl token read" -> new TokenReadCommand();
            case "acl token update" -> new TokenUpdateCommand();
            default -> throw new IllegalArgumentException("no such command: " + name);
        };
    }
}
