export interface Resource {
    readonly id: string;
    readonly name: string;
    /** The label of the name field, such as "Key". Absent for resources without names. */
    readonly named?: string;
    readonly levels: readonly string[];
}

const BOTH = ['read', 'write'];

/** The ACL resource types. */
export const RESOURCES: readonly Resource[] = [
    { id: 'key', name: 'Key', named: 'Key', levels: ['read', 'list', 'write'] },
    { id: 'service', name: 'Service', named: 'Service', levels: BOTH },
    { id: 'node', name: 'Node', named: 'Node', levels: BOTH },
    { id: 'session', name: 'Session', named: 'Node', levels: BOTH },
    { id: 'agent', name: 'Agent', named: 'Node', levels: BOTH },
    { id: 'event', name: 'Event', named: 'Event', levels: BOTH },
    { id: 'query', name: 'Prepared query', named: 'Query', levels: BOTH },
    { id: 'intention', name: 'Intention', named: 'Service', levels: BOTH },
    { id: 'acl', name: 'ACL', levels: BOTH },
    { id: 'operator', name: 'Operator', levels: BOTH },
    { id: 'keyring', name: 'Keyring', levels: BOTH },
    { id: 'mesh', name: 'Service mesh', levels: BOTH },
    { id: 'peering', name: 'Peering', levels: BOTH },
];
