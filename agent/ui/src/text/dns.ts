/** Returns the DNS name of a service or node, or undefined if its name is not a single DNS label. Pure. */
export function dnsName(
    kind: 'service' | 'node',
    name: string,
    datacenter: string,
    domain: string,
): string | undefined {
    return /^[\w-]{1,63}$/.test(name) ? `${name}.${kind}.${datacenter}.${domain.replace(/^\.|\.$/g, '')}` : undefined;
}
