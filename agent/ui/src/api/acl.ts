/** Request and response types of the /v1/acl/ endpoints. Empty lists may be absent or null. */

export interface AclLink {
    readonly ID: string;
    readonly Name: string;
}

export interface ServiceIdentity {
    readonly ServiceName: string;
    readonly Datacenters?: readonly string[] | null;
}

export interface NodeIdentity {
    readonly NodeName: string;
    readonly Datacenter: string;
}

export interface TemplatedPolicy {
    readonly TemplateName: string;
    readonly TemplateVariables?: { readonly name?: string } | null;
    readonly Datacenters?: readonly string[] | null;
}

/** The sources of permissions that tokens and roles have in common. */
export interface Grants {
    readonly Policies?: readonly AclLink[] | null;
    readonly ServiceIdentities?: readonly ServiceIdentity[] | null;
    readonly NodeIdentities?: readonly NodeIdentity[] | null;
    readonly TemplatedPolicies?: readonly TemplatedPolicy[] | null;
}

export interface Token extends Grants {
    readonly AccessorID: string;
    /** `<hidden>` unless the caller has permission to write tokens. */
    readonly SecretID: string;
    readonly Description: string;
    readonly Roles?: readonly AclLink[] | null;
    readonly Local: boolean;
    /** The auth method that issued the token. Absent for tokens created directly. */
    readonly AuthMethod?: string;
    /** The person or workload that logged in, as `METHOD:SUBJECT`. */
    readonly Identity?: string;
    /** A readable name for the identity, such as an email address. */
    readonly IdentityName?: string;
    readonly ExpirationTime?: string;
    readonly CreateTime: string;
    readonly ModifyIndex: number;
}

export interface PolicyStub {
    readonly ID: string;
    readonly Name: string;
    readonly Description: string;
    readonly Datacenters?: readonly string[] | null;
    readonly ModifyIndex: number;
}

export interface Policy extends PolicyStub {
    readonly Rules: string;
}

/** A token with all of its effective rules: /v1/acl/token/ID?expanded. */
export interface ExpandedToken extends Token {
    readonly ExpandedPolicies: readonly Policy[] | null;
    readonly ExpandedRoles: readonly Role[] | null;
    readonly AgentACLDefaultPolicy: string;
}

export interface Role extends Grants {
    readonly ID: string;
    readonly Name: string;
    readonly Description: string;
    readonly ModifyIndex: number;
}

export interface AuthMethodStub {
    readonly Name: string;
    readonly Type: string;
    readonly DisplayName?: string;
    readonly Description?: string;
    readonly MaxTokenTTL?: string;
    readonly TokenLocality?: string;
}

export interface AuthMethod extends AuthMethodStub {
    readonly Config: Readonly<Record<string, unknown>> | null;
}

export interface BindingRule {
    readonly ID: string;
    readonly Description: string;
    readonly AuthMethod: string;
    readonly Selector: string;
    readonly BindType: string;
    readonly BindName: string;
    readonly BindVars?: { readonly name?: string } | null;
}

/** The accessor ID of the anonymous token. */
export const ANONYMOUS = '00000000-0000-0000-0000-000000000002';

/** IDs of the built-in policies. */
export const GLOBAL_MANAGEMENT = '00000000-0000-0000-0000-000000000001';
export const GLOBAL_READ_ONLY = '00000000-0000-0000-0000-000000000002';
